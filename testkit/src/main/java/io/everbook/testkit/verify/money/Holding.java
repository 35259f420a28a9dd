package io.everbook.testkit.verify.money;

/** Identifies the balance of one account in one asset. */
record Holding(int account, int asset) {
    @Override
    public String toString() {
        return "account " + account + ", asset " + asset;
    }
}
