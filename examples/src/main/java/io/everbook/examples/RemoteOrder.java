package io.everbook.examples;

import io.everbook.api.CommandOutcome;
import io.everbook.api.DefineInstrument;
import io.everbook.api.DefineSession;
import io.everbook.api.NewOrder;
import io.everbook.api.Queries.Depth;
import io.everbook.api.Queries.Instrument;
import io.everbook.client.AsyncClient;
import io.everbook.client.ClientConfig;
import io.everbook.protocol.Side;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Places an order on a replicated exchange, and reads the order book. */
public final class RemoteOrder {
    private RemoteOrder() {
    }

    /** The arguments are cluster.members, this host's IP address and the operator's key file. */
    public static void main(String[] args) throws IOException {
        String members = args[0];
        String localAddress = args[1];
        String secret = Files.readString(Path.of(args[2])).strip().split(":", 2)[1];
        defineMarket(members, localAddress, secret);

        ClientConfig config = new ClientConfig().members(members).localAddress(localAddress)
            .participant(1).secret(secret).session(3);
        try (AsyncClient client = new AsyncClient(config)) {
            Instrument instrument = client.instrument("8").join();
            CommandOutcome outcome = client.submit(new NewOrder().instrument(instrument.id())
                .clientOrderId("order-1").side(Side.BUY).limit(10_005).quantity(30)).join();
            Depth depth = client.depth(instrument.id(), 10).join();
            System.out.println(outcome.reason() + ", bids: " + depth.bids());
        }
    }

    /** On a second run the exchange rejects both commands, because the session and the instrument already exist. */
    private static void defineMarket(String members, String localAddress, String secret) {
        try (AsyncClient operator = new AsyncClient(new ClientConfig().members(members).localAddress(localAddress)
            .participant(1).secret(secret).session(1))) {
            operator.submit(new DefineSession().newSession(3).participant(1)).join();
            operator.submit(new DefineInstrument().instrument(8).tickSize(5).lotSize(10)).join();
        }
    }
}
