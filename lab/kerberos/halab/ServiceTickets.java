package halab;

import com.sun.security.auth.module.Krb5LoginModule;
import java.io.File;
import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.Serializable;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.PrivilegedActionException;
import java.security.PrivilegedExceptionAction;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import javax.security.auth.Subject;
import javax.security.auth.kerberos.KerberosTicket;
import javax.security.auth.login.LoginException;
import javax.security.sasl.Sasl;

/**
 * ServiceTickets is the ticket cache that all of halab's clients in a lab share, so that they work while the KDC is
 * down. The JDK cannot read service tickets from an ordinary cache. Tickets are replaced when a key has changed.
 */
final class ServiceTickets {
  /** The second component of every service's principal. */
  static final String INSTANCE = System.getProperty("halab.instance");

  private static final String[] SERVICES = System.getProperty("halab.services").split(",");
  private static final String PRINCIPAL = System.getProperty("halab.principal");
  private static final String KEYTAB = System.getProperty("halab.keytab");
  private static final Path CACHE = Path.of(System.getProperty("halab.tickets"));
  /** It is replaced whenever a key changes. */
  private static final File DATABASE = new File(System.getProperty("halab.kdc.database"));

  private static final long RENEWAL_MS = TimeUnit.HOURS.toMillis(1);
  /** How long tickets that are outdated but valid are used before the KDC is tried again. */
  private static final long RETRY_MS = 10_000;

  private record Cached(long keysChangedMs, KerberosTicket[] tickets) implements Serializable {
    boolean isValidFor(long ms) {
      for (KerberosTicket ticket : tickets)
        if (ticket.getEndTime().getTime() <= System.currentTimeMillis() + ms) return false;
      return true;
    }
  }

  private Cached cached;
  private long retryAtMs;

  Subject current() throws IOException {
    long keysChangedMs = DATABASE.lastModified();
    if (!isFresh(keysChangedMs)) cached = read();
    boolean isUsable = cached != null && cached.isValidFor(0);
    if (!isFresh(keysChangedMs) && !(isUsable && System.currentTimeMillis() < retryAtMs)) {
      try {
        cached = new Cached(keysChangedMs, fetch());
        write();
      } catch (LoginException | PrivilegedActionException error) {
        Throwable cause = error.getCause() == null ? error : error.getCause();
        if (!isUsable) throw new IOException("there is no valid ticket, and the KDC issued none: " + cause.getMessage());
        retryAtMs = System.currentTimeMillis() + RETRY_MS;
      }
    }
    return new Subject(false, Set.of(cached.tickets[0].getClient()), Set.of(), Set.of(cached.tickets));
  }

  private boolean isFresh(long keysChangedMs) {
    return cached != null && cached.keysChangedMs == keysChangedMs && cached.isValidFor(RENEWAL_MS);
  }

  private static KerberosTicket[] fetch() throws LoginException, PrivilegedActionException {
    Subject subject = new Subject();
    Krb5LoginModule login = new Krb5LoginModule();
    login.initialize(subject, null, Map.of(),
        Map.of("principal", PRINCIPAL, "useKeyTab", "true", "keyTab", KEYTAB, "doNotPrompt", "true"));
    login.login();
    login.commit();
    // The first token of an exchange adds the service's ticket to the subject.
    for (String service : SERVICES) {
      PrivilegedExceptionAction<byte[]> begin = () ->
          Sasl.createSaslClient(new String[] {"GSSAPI"}, null, service, INSTANCE, null, null)
              .evaluateChallenge(new byte[0]);
      Subject.doAs(subject, begin);
    }
    return subject.getPrivateCredentials(KerberosTicket.class).toArray(new KerberosTicket[0]);
  }

  /** Null if the file is missing or damaged. */
  private static Cached read() {
    try (var input = new ObjectInputStream(Files.newInputStream(CACHE))) {
      return (Cached) input.readObject();
    } catch (IOException | ClassNotFoundException | RuntimeException error) {
      return null;
    }
  }

  private void write() {
    Path fresh = Path.of(CACHE + "." + ProcessHandle.current().pid());
    try {
      try (var output = new ObjectOutputStream(Files.newOutputStream(fresh))) {
        output.writeObject(cached);
      }
      Files.move(fresh, CACHE, StandardCopyOption.ATOMIC_MOVE);
    } catch (IOException error) {
      // This process has its tickets. The next one asks the KDC.
      fresh.toFile().delete();
    }
  }
}
