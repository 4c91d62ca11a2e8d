/** Apache's NameNodes write no call log (base/call-log.ts), so in a client test they write their audit log instead. */
import { CALL_AUDIT_SUFFIX, CALL_LOG_NAME, CALL_LOG_VARIABLE } from '../../../base/call-log.js';
import { envOf, type Lab, type PlannedRole } from '../../plan/plan.js';

const LOGGER = 'org.apache.hadoop.hdfs.server.namenode.FSNamesystem.audit';

export const auditsCalls = (lab: Lab, { kind }: PlannedRole): boolean =>
  kind === 'namenode' && envOf(lab)[CALL_LOG_VARIABLE] !== undefined;

/** Lines for the end of log4j.properties. */
export function callAuditLog4j(lab: Lab, role: PlannedRole): string {
  if (!auditsCalls(lab, role)) return '';
  return `log4j.logger.${LOGGER}=INFO,calls
log4j.additivity.${LOGGER}=false
log4j.appender.calls=org.apache.log4j.FileAppender
log4j.appender.calls.File=\${hadoop.log.dir}/${CALL_LOG_NAME}-${encodeURIComponent(role.id)}${CALL_AUDIT_SUFFIX}
log4j.appender.calls.layout=org.apache.log4j.PatternLayout
log4j.appender.calls.layout.ConversionPattern=%d{yyyy-MM-dd'T'HH:mm:ss.SSSXXX}\\t%m%n
`;
}
