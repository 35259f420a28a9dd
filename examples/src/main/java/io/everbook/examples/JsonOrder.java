package io.everbook.examples;

import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.spec.PKCS8EncodedKeySpec;
import java.time.Duration;
import java.util.Base64;
import java.util.UUID;

import static java.nio.charset.StandardCharsets.UTF_8;

/** Places and cancels an order with signed HTTP requests. It needs only the JDK. */
public final class JsonOrder {
    private final HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final String gateway;
    private final PrivateKey key;

    private JsonOrder(String gateway, Path pemFile) throws IOException, GeneralSecurityException {
        this.gateway = gateway;
        byte[] encoded = Base64.getMimeDecoder().decode(Files.readString(pemFile).replaceAll("-----.*-----", ""));
        key = KeyFactory.getInstance("Ed25519").generatePrivate(new PKCS8EncodedKeySpec(encoded));
    }

    /** The arguments are the gateway's URL and the private key file of session 2. */
    public static void main(String[] args) throws Exception {
        JsonOrder client = new JsonOrder(args[0], Path.of(args[1]));
        String id = UUID.randomUUID().toString();
        System.out.println(client.send("POST",
            "symbol=BTCUSDT&side=BUY&type=LIMIT&price=50000&quantity=0.01&newClientOrderId=" + id));
        System.out.println(client.send("DELETE", "symbol=BTCUSDT&origClientOrderId=" + id));
    }

    private String send(String method, String parameters) throws Exception {
        String query = parameters + "&timestamp=" + System.currentTimeMillis();
        Signature signer = Signature.getInstance("Ed25519");
        signer.initSign(key);
        signer.update(query.getBytes(UTF_8));
        String signature = URLEncoder.encode(Base64.getEncoder().encodeToString(signer.sign()), UTF_8);

        URI uri = URI.create(gateway + "/api/v3/order?" + query + "&signature=" + signature);
        HttpRequest request = HttpRequest.newBuilder(uri).header("X-MBX-APIKEY", "2.api")
            .method(method, HttpRequest.BodyPublishers.noBody()).timeout(Duration.ofSeconds(30)).build();
        return http.send(request, HttpResponse.BodyHandlers.ofString()).body();
    }
}
