package io.trivet.http;

import io.trivet.auth.Authenticator;
import io.trivet.auth.OidcNames;
import io.trivet.auth.SampleUsers;
import io.trivet.auth.UserDirectory;
import io.trivet.auth.UserEntry;
import io.trivet.settings.HttpsSettings.ClientCertificates;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests which user a client certificate authenticates. */
final class CertificateUsersTest extends HttpsFixture {
    private volatile UserDirectory users = SampleUsers.directory(SampleUsers.ALL);
    private volatile long now;

    @BeforeEach
    void start() {
        clientCertificates = ClientCertificates.OPTIONAL;
        authenticator = new Authenticator(Optional.empty(), Optional.of(() -> users), Optional.empty(), () -> now);
        startServer();
    }

    @Test
    void namesItsUserUnlessATokenIsSent() {
        try (RawHttpClient client = connect(clientWith(AUTHORITY.client("client")), "TLSv1.3")) {
            get(client, "/v1/kv/own-a").is(404);
            get(client, "/v1/kv/other-a").is(403);
            get(client, "/v1/kv/other-a", SampleUsers.as(SampleUsers.OPERATOR)).is(404);
            get(client, "/v1/kv/own-a", "Authorization: Bearer wrong").is(401);
            now = SampleUsers.EXPIRY.toEpochMilli();
            get(client, "/v1/kv/own-a").is(401);
        }
    }

    @Test
    void aMatchingNameIsNotEnough() {
        try (RawHttpClient node = connect(clientWith(AUTHORITY.node("operator")), "TLSv1.3");
                RawHttpClient client = connect(clientWith(AUTHORITY.client("operator")), "TLSv1.3")) {
            get(node, "/v1/whoami").is(401);
            get(client, "/v1/whoami").is(200);
            users = new UserDirectory(
                    List.of(new UserEntry(SampleUsers.OPERATOR, List.of(), Optional.empty(), OidcNames.NONE)));
            get(client, "/v1/whoami").is(401);
        }
    }
}
