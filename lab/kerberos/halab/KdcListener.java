package halab;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.apache.kerby.kerberos.kerb.KrbCodec;
import org.apache.kerby.kerberos.kerb.KrbException;
import org.apache.kerby.kerberos.kerb.server.KdcContext;
import org.apache.kerby.kerberos.kerb.server.KdcSetting;
import org.apache.kerby.kerberos.kerb.server.KdcUtil;
import org.apache.kerby.kerberos.kerb.server.impl.AbstractInternalKdcServer;
import org.apache.kerby.kerberos.kerb.server.impl.DefaultKdcHandler;
import org.apache.kerby.kerberos.kerb.server.preauth.PreauthHandler;
import org.apache.kerby.kerberos.kerb.transport.KdcNetwork;
import org.apache.kerby.kerberos.kerb.transport.KrbTransport;
import org.apache.kerby.kerberos.kerb.type.kdc.KdcReq;
import org.apache.kerby.kerberos.kerb.type.kdc.KdcReqBody;

/**
 * KdcListener passes requests to Kerby's handler, and remembers the one that each thread is serving. Kerby lets the
 * backend change a ticket before it is sealed, but does not show it the request's options.
 */
final class KdcListener extends AbstractInternalKdcServer {
  private static final ThreadLocal<ByteBuffer> MESSAGE = new ThreadLocal<>();

  KdcListener(KdcSetting setting) {
    super(setting);
  }

  /** The request as the client sent it. Kerby changes the options in its own copy. */
  static KdcReqBody currentRequest() throws KrbException {
    try {
      return ((KdcReq) KrbCodec.decodeMessage(MESSAGE.get().duplicate())).getReqBody();
    } catch (IOException error) {
      throw new KrbException("Cannot decode the request", error);
    }
  }

  @Override
  protected void doStart() throws Exception {
    super.doStart();
    KdcContext context = new KdcContext(getSetting());
    context.setIdentityService(getIdentityService());
    PreauthHandler preauth = new PreauthHandler();
    preauth.init();
    context.setPreauthHandler(preauth);
    ExecutorService threads = Executors.newCachedThreadPool();
    KdcNetwork network = new KdcNetwork() {
      @Override
      protected void onNewTransport(KrbTransport transport) {
        threads.execute(new Handler(context, transport));
      }
    };
    network.init();
    network.listen(KdcUtil.getTransportPair(getSetting()));
    network.start();
  }

  private static final class Handler extends DefaultKdcHandler {
    Handler(KdcContext context, KrbTransport transport) {
      super(context, transport);
    }

    @Override
    public ByteBuffer handleMessage(ByteBuffer message, boolean isTcp, InetAddress client) throws KrbException {
      MESSAGE.set(message.duplicate());
      return super.handleMessage(message, isTcp, client);
    }
  }
}
