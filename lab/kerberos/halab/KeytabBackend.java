package halab;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Comparator;
import org.apache.kerby.kerberos.kerb.KrbException;
import org.apache.kerby.kerberos.kerb.identity.backend.MemoryIdentityBackend;
import org.apache.kerby.kerberos.kerb.keytab.Keytab;
import org.apache.kerby.kerberos.kerb.keytab.KeytabEntry;
import org.apache.kerby.kerberos.kerb.request.KdcClientRequest;
import org.apache.kerby.kerberos.kerb.request.KrbIdentity;
import org.apache.kerby.kerberos.kerb.type.ad.AuthorizationData;
import org.apache.kerby.kerberos.kerb.type.base.PrincipalName;
import org.apache.kerby.kerberos.kerb.type.ticket.EncTicketPart;

/** KeytabBackend finds each principal's newest key in a keytab. It reads the file for every request. */
public final class KeytabBackend extends MemoryIdentityBackend {
  private static final File DATABASE = new File(System.getProperty("halab.kdc.database"));

  @Override
  protected KrbIdentity doGetIdentity(String name) {
    try {
      return Keytab.loadKeytab(DATABASE).getKeytabEntries(new PrincipalName(name)).stream()
          .max(Comparator.comparingInt(KeytabEntry::getKvno))
          .map(entry -> identityOf(name, entry))
          .orElse(null);
    } catch (IOException error) {
      throw new UncheckedIOException(error);
    }
  }

  /** Kerby calls this with each ticket that it is about to seal. */
  @Override
  protected AuthorizationData doGetIdentityAuthorizationData(KdcClientRequest request, EncTicketPart ticket)
      throws KrbException {
    EncTicketPart presented = request.getTgt() == null ? null : request.getTgt().getEncPart();
    TicketTimes.correct(ticket, KdcListener.currentRequest(), presented);
    return null;
  }

  private static KrbIdentity identityOf(String name, KeytabEntry entry) {
    KrbIdentity identity = new KrbIdentity(name);
    identity.setKeyVersion(entry.getKvno());
    entry.getKey().setKvno(entry.getKvno());
    identity.addKey(entry.getKey());
    return identity;
  }
}
