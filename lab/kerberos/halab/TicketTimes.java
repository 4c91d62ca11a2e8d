package halab;

import java.util.concurrent.TimeUnit;
import org.apache.kerby.kerberos.kerb.KrbErrorCode;
import org.apache.kerby.kerberos.kerb.KrbException;
import org.apache.kerby.kerberos.kerb.type.KerberosTime;
import org.apache.kerby.kerberos.kerb.type.kdc.KdcOption;
import org.apache.kerby.kerberos.kerb.type.kdc.KdcReqBody;
import org.apache.kerby.kerberos.kerb.type.ticket.EncTicketPart;
import org.apache.kerby.kerberos.kerb.type.ticket.TicketFlag;

/**
 * TicketTimes gives a new ticket the times of RFC 4120, 3.1.3 and 3.3.3. Kerby takes them from the request alone: it
 * ignores the option RENEW and the times of the ticket that the client presents.
 */
final class TicketTimes {
  private static final long MAX_RENEWABLE_MS = TimeUnit.HOURS.toMillis(48);

  /** `presented` is null for a login. */
  static void correct(EncTicketPart issued, KdcReqBody request, EncTicketPart presented) throws KrbException {
    long now = issued.getAuthTime().getTime();
    if (request.getKdcOptions().isFlagSet(KdcOption.RENEW) && presented != null) renew(issued, presented, now);
    else grant(issued, request, presented, now);
    if (presented == null) return;
    if (issued.getStartTime() == null) issued.setStartTime(new KerberosTime(now));
    issued.setAuthTime(presented.getAuthTime());
  }

  private static void renew(EncTicketPart issued, EncTicketPart old, long now) throws KrbException {
    if (!isRenewable(old)) throw new KrbException(KrbErrorCode.KDC_ERR_BADOPTION);
    long start = (old.getStartTime() == null ? old.getAuthTime() : old.getStartTime()).getTime();
    long lifetime = old.getEndTime().getTime() - start;
    long renewTill = old.getRenewtill().getTime();
    if (renewTill <= now) throw new KrbException(KrbErrorCode.KRB_AP_ERR_TKT_EXPIRED);
    issued.setEndTime(new KerberosTime(Math.min(now + lifetime, renewTill)));
    setRenewTill(issued, renewTill);
  }

  private static void grant(EncTicketPart issued, KdcReqBody request, EncTicketPart presented, long now) {
    long end = issued.getEndTime().getTime();
    long latest = now + MAX_RENEWABLE_MS;
    if (presented != null) {
      end = Math.min(end, presented.getEndTime().getTime());
      latest = isRenewable(presented) ? presented.getRenewtill().getTime() : 0;
    }
    issued.setEndTime(new KerberosTime(end));
    long wanted = 0;
    if (request.getKdcOptions().isFlagSet(KdcOption.RENEWABLE)) wanted = limitOf(request.getRtime());
    else if (request.getKdcOptions().isFlagSet(KdcOption.RENEWABLE_OK) && limitOf(request.getTill()) > end)
      wanted = limitOf(request.getTill());
    setRenewTill(issued, Math.min(wanted, latest));
  }

  /** A missing time, or 0, asks for the longest that the KDC grants. */
  private static long limitOf(KerberosTime time) {
    return time == null || time.getTime() == 0 ? Long.MAX_VALUE : time.getTime();
  }

  private static boolean isRenewable(EncTicketPart ticket) {
    return ticket.getFlags().isFlagSet(TicketFlag.RENEWABLE);
  }

  /** With 0, the ticket is not renewable. */
  private static void setRenewTill(EncTicketPart ticket, long ms) {
    if (ms == 0) {
      ticket.getFlags().clearFlag(TicketFlag.RENEWABLE);
      return;
    }
    ticket.getFlags().setFlag(TicketFlag.RENEWABLE);
    ticket.setRenewtill(new KerberosTime(ms));
  }
}
