package sun.nio.ch;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedInputStream;
import java.io.Closeable;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.SocketException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.locks.LockSupport;

/** LabRelay is a connection to the lab's relay. src/host/live/jvm-relay.ts defines the protocol. */
final class LabRelay implements Closeable {
  private static final Path PORT_FILE = Path.of(System.getProperty("halab.relay"));
  /** How long a relay that is starting may take to write its port file. */
  private static final long START_LIMIT_NS = 30_000_000_000L;
  private static final long POLL_NS = 20_000_000;
  private static final int ANSWER_BYTES = 64;

  private final Socket socket;
  private final InputStream input;
  private final StringBuilder line = new StringBuilder();

  LabRelay(String request) throws IOException {
    try {
      socket = open(new InetSocketAddress(LabSockets.MACHINE, port()));
    } catch (IOException | NumberFormatException error) {
      throw new SocketException("The lab's relay is not running. `halab heal` starts it. (" + error + ")");
    }
    input = new BufferedInputStream(socket.getInputStream(), ANSWER_BYTES);
    send(request);
  }

  void send(String request) throws IOException {
    socket.getOutputStream().write((request + " " + System.getProperty("halab.role") + "\n").getBytes(UTF_8));
  }

  /** It reads with a stream, because an interrupt of the calling thread would close a channel. */
  private static int port() throws IOException {
    long deadline = System.nanoTime() + START_LIMIT_NS;
    while (!Files.exists(PORT_FILE) && System.nanoTime() < deadline) LockSupport.parkNanos(POLL_NS);
    try (var input = new FileInputStream(PORT_FILE.toFile())) {
      return Integer.parseInt(new String(input.readAllBytes(), UTF_8).strip());
    }
  }

  /** Connects without faults or confinement. */
  static Socket open(InetSocketAddress address) throws IOException {
    Socket socket = new Socket(Proxy.NO_PROXY);
    LabSockets.IS_OWN.set(true);
    try {
      socket.setTcpNoDelay(true);
      socket.connect(address);
      return socket;
    } catch (IOException error) {
      socket.close();
      throw error;
    } finally {
      LabSockets.IS_OWN.remove();
    }
  }

  /** The address in the answer `open PORT`. */
  static InetSocketAddress addressIn(String answer) throws IOException {
    if (!answer.matches("open \\d{1,5}")) throw new SocketException("The lab's relay answered: " + answer);
    return new InetSocketAddress(LabSockets.MACHINE, Integer.parseInt(answer.substring("open ".length())));
  }

  String answer() throws IOException {
    return answer(0);
  }

  /** Throws SocketTimeoutException, after which it can be called again. */
  String answer(int timeoutMs) throws IOException {
    socket.setSoTimeout(timeoutMs);
    for (int next; (next = input.read()) != '\n'; line.append((char) next))
      if (next < 0) throw new SocketException("The lab's relay closed the connection");
    String answer = line.toString();
    line.setLength(0);
    return answer;
  }

  @Override
  public void close() throws IOException {
    socket.close();
  }
}
