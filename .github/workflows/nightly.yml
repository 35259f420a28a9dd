name: nightly
on:
  schedule:
    - cron: '17 2 * * *'
  workflow_dispatch:
permissions:
  contents: read
jobs:
  verify:
    runs-on: ubuntu-latest
    timeout-minutes: 180
    strategy:
      fail-fast: false
      matrix:
        part: [full17, full25, simulation, scenarios, planted, faults, matrix, failover, journal, engine, gateway, history, scale, demo, mutation-books, mutation-rules, mutation-failover, arm, bots, deploy, releases, upgrade]
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-java@v4
        with:
          distribution: temurin
          java-version: |
            25
            17
          cache: maven
      - run: .ci/nightly ${{ matrix.part }}
