package halab;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.security.PrivilegedActionException;
import java.security.PrivilegedExceptionAction;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.Map;
import javax.security.auth.Subject;
import javax.security.sasl.Sasl;
import javax.security.sasl.SaslClient;
import javax.security.sasl.SaslException;

/**
 * Tokens makes the JDK's GSSAPI tokens for halab's clients, until its standard input ends. Each line is a request,
 * `ID SERVICE CHALLENGE`, and is answered in order with `ok TOKEN` or `error TEXT`. Requests with the same ID are one
 * SASL exchange. Challenges and tokens are in Base64.
 */
public final class Tokens {
  /** An exchange whose connection was lost is never completed. */
  private static final int MAX_EXCHANGES = 1024;

  private static final Map<String, SaslClient> EXCHANGES = new LinkedHashMap<>() {
    @Override
    protected boolean removeEldestEntry(Map.Entry<String, SaslClient> eldest) {
      return size() > MAX_EXCHANGES;
    }
  };

  public static void main(String[] args) throws IOException {
    ServiceTickets tickets = new ServiceTickets();
    BufferedReader input = new BufferedReader(new InputStreamReader(System.in, UTF_8));
    for (String line; (line = input.readLine()) != null; ) {
      String[] words = line.split(" ", -1);
      try {
        PrivilegedExceptionAction<byte[]> step = () -> answer(words[0], words[1], Base64.getDecoder().decode(words[2]));
        System.out.println("ok " + Base64.getEncoder().encodeToString(Subject.doAs(tickets.current(), step)));
      } catch (Exception error) {
        System.out.println("error " + reasonOf(error));
      }
    }
  }

  private static byte[] answer(String id, String service, byte[] challenge) throws SaslException {
    SaslClient client = EXCHANGES.remove(id);
    if (client == null) {
      Map<String, String> properties = Map.of(Sasl.QOP, "auth", Sasl.SERVER_AUTH, "true");
      client = Sasl.createSaslClient(new String[] {"GSSAPI"}, null, service, ServiceTickets.INSTANCE, properties, null);
    }
    byte[] token = client.evaluateChallenge(challenge);
    if (!client.isComplete()) EXCHANGES.put(id, client);
    return token == null ? new byte[0] : token;
  }

  private static String reasonOf(Throwable error) {
    Throwable cause = error instanceof PrivilegedActionException ? error.getCause() : error;
    return String.valueOf(cause.getMessage()).replaceAll("\\s+", " ");
  }
}
