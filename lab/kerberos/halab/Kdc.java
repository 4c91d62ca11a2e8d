package halab;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.concurrent.TimeUnit;
import org.apache.kerby.kerberos.kerb.KrbException;
import org.apache.kerby.kerberos.kerb.client.KrbClient;
import org.apache.kerby.kerberos.kerb.client.KrbConfig;
import org.apache.kerby.kerberos.kerb.client.KrbConfigKey;
import org.apache.kerby.kerberos.kerb.identity.backend.BackendConfig;
import org.apache.kerby.kerberos.kerb.server.KdcConfig;
import org.apache.kerby.kerberos.kerb.server.KdcConfigKey;
import org.apache.kerby.kerberos.kerb.server.KdcServer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Kdc is a lab's KDC: Apache Kerby's server, on TCP only. It also keeps the ticket cache for clients current. */
public final class Kdc {
  private static final Logger LOG = LoggerFactory.getLogger(Kdc.class);

  private static final String ENCRYPTION = "aes256-cts-hmac-sha1-96";
  private static final String REALM = System.getProperty("halab.kdc.realm");
  private static final String ADDRESS = System.getProperty("halab.address");
  private static final int PORT = Integer.getInteger("halab.kdc.port");
  private static final String CLIENT = System.getProperty("halab.kdc.client");
  private static final File CLIENT_KEYTAB = new File(System.getProperty("halab.kdc.client.keytab"));
  private static final Path CLIENT_CACHE = Path.of(System.getProperty("halab.kdc.client.cache"));

  public static void main(String[] args) throws InterruptedException {
    LOG.info("Starting the KDC of {}", REALM);
    try {
      serve();
    } catch (KrbException | RuntimeException error) {
      LOG.error("The KDC cannot start", error);
      System.exit(1);
    }
    LOG.info("The KDC listens on {}:{}", ADDRESS, PORT);
    for (;;) {
      try {
        refreshTicketCache();
        TimeUnit.HOURS.sleep(1);
      } catch (KrbException | IOException error) {
        LOG.warn("Cannot write the ticket cache {}: {}", CLIENT_CACHE, error.toString());
        TimeUnit.SECONDS.sleep(5);
      }
    }
  }

  private static void serve() throws KrbException {
    KdcConfig config = new KdcConfig();
    // The keys are random, so there is no password that pre-authentication would protect.
    config.setBoolean(KdcConfigKey.PREAUTH_REQUIRED, false);
    config.setString(KdcConfigKey.ENCRYPTION_TYPES, ENCRYPTION);
    // Kerby's minimum would refuse to renew a ticket in its last seconds.
    config.setLong(KdcConfigKey.MINIMUM_TICKET_LIFETIME, 0L);
    BackendConfig backend = new BackendConfig();
    backend.setString(KdcConfigKey.KDC_IDENTITY_BACKEND, KeytabBackend.class.getName());
    KdcServer server = new KdcServer(config, backend);
    server.setKdcRealm(REALM);
    server.setKdcHost(ADDRESS);
    server.setAllowUdp(false);
    server.setKdcTcpPort(PORT);
    server.setInnerKdcImpl(new KdcListener(server.getKdcSetting()));
    server.init();
    server.start();
  }

  private static void refreshTicketCache() throws KrbException, IOException {
    // Without a KrbConfig of its own, the client would read the machine's krb5.conf.
    KrbConfig config = new KrbConfig();
    config.setString(KrbConfigKey.PERMITTED_ENCTYPES, ENCRYPTION);
    KrbClient client = new KrbClient(config);
    client.setKdcRealm(REALM);
    client.setKdcHost(ADDRESS);
    client.setAllowUdp(false);
    client.setKdcTcpPort(PORT);
    client.init();
    Path fresh = Path.of(CLIENT_CACHE + ".new");
    Files.deleteIfExists(fresh);
    client.storeTicket(client.requestTgt(CLIENT, CLIENT_KEYTAB), fresh.toFile());
    Files.move(fresh, CLIENT_CACHE, StandardCopyOption.ATOMIC_MOVE);
  }
}
