/** The files that a JVM needs besides its configuration, and that Apache ships only in its tarballs. */
import type { MappedRole } from '../../../base/cluster-map.js';
import { LabError } from '../../../base/errors.js';
import type { Configuration } from '../../../config/hadoop/contract.js';
import { ROTATION_BYTES } from '../../../host/live/rotation.js';

const HADOOP_LAYOUT = '%d{ISO8601} %p %c: %m%n';
const ZOOKEEPER_LAYOUT = '%d{ISO8601} [myid:%X{myid}] - %-5p [%t:%C{1}@%L] - %m%n';

/**
 * The stock layouts, which `halab explain` reads. A tool logs to standard output. A daemon's start script selects the
 * appender `file`, which rotates as host/live/rotation.ts does.
 */
const log4j = (layout: string): string => `halab.appender=out
log4j.rootLogger=INFO,\${halab.appender}
log4j.appender.out=org.apache.log4j.ConsoleAppender
log4j.appender.out.layout=org.apache.log4j.PatternLayout
log4j.appender.out.layout.ConversionPattern=${layout}
log4j.appender.file=org.apache.log4j.RollingFileAppender
log4j.appender.file.File=\${halab.log}
log4j.appender.file.MaxFileSize=${ROTATION_BYTES}
log4j.appender.file.MaxBackupIndex=1
log4j.appender.file.layout=org.apache.log4j.PatternLayout
log4j.appender.file.layout.ConversionPattern=${layout}
`;

const HADOOP_LOG4J = `${log4j(HADOOP_LAYOUT)}log4j.logger.org.apache.hadoop.hdfs.server.namenode.FSNamesystem.audit=WARN
log4j.logger.NameNodeMetricsLog=WARN
log4j.logger.DataNodeMetricsLog=WARN
log4j.logger.http.requests=WARN
`;

/** For ZooKeeper before 3.8. It omits the two lines that each of the lab's probes would cause. */
const ZOOKEEPER_LOG4J = `${log4j(ZOOKEEPER_LAYOUT)}log4j.logger.org.apache.zookeeper.server.NIOServerCnxn=WARN
log4j.logger.org.apache.zookeeper.server.command=WARN
`;

/** The same for later releases, without logback's report of the unused appender. */
const LOGBACK = `<configuration>
  <statusListener class="ch.qos.logback.core.status.NopStatusListener"/>
  <appender name="out" class="ch.qos.logback.core.ConsoleAppender">
    <encoder><pattern>${ZOOKEEPER_LAYOUT}</pattern></encoder>
  </appender>
  <appender name="file" class="ch.qos.logback.core.rolling.RollingFileAppender">
    <file>\${halab.log}</file>
    <rollingPolicy class="ch.qos.logback.core.rolling.FixedWindowRollingPolicy">
      <fileNamePattern>\${halab.log}.%i</fileNamePattern>
      <maxIndex>1</maxIndex>
    </rollingPolicy>
    <triggeringPolicy class="ch.qos.logback.core.rolling.SizeBasedTriggeringPolicy">
      <maxFileSize>${ROTATION_BYTES}</maxFileSize>
    </triggeringPolicy>
    <encoder><pattern>${ZOOKEEPER_LAYOUT}</pattern></encoder>
  </appender>
  <logger name="org.apache.zookeeper.server.NIOServerCnxn" level="WARN"/>
  <logger name="org.apache.zookeeper.server.command" level="WARN"/>
  <root level="INFO"><appender-ref ref="\${halab.appender:-out}"/></root>
</configuration>
`;

/** /jmx serves the same metrics for one period, by default 10 s. A JournalNode's last txid is among them. */
const METRICS = '*.periodMillis=250\n';
const METRICS_PERIOD = 'halab.metrics.period';

/** The text of hadoop-metrics2.properties. Throws LabError `BAD_CONFIG`. */
export function metricsSettings(conf: Configuration): string {
  const seconds = conf.get(METRICS_PERIOD);
  if (seconds === undefined) return METRICS;
  if (/^[1-9]\d{0,5}$/.test(seconds)) return `*.period=${seconds}\n`;
  const where = `${conf.sourceOf(METRICS_PERIOD)}: ${METRICS_PERIOD}`;
  throw new LabError('BAD_CONFIG', `${where}: "${seconds}" is not a number of seconds`, {
    remedy: "Specify whole seconds without a unit. Hadoop's default is 10.",
  });
}

const WEB_XML = '<web-app version="2.4" xmlns="http://java.sun.com/xml/ns/j2ee"/>\n';
const INDEX = `<!doctype html><title>Hadoop</title>
<p>The lab does not install Hadoop's web pages. See <a href="jmx">jmx</a>, <a href="conf">conf</a>,
<a href="stacks">stacks</a> and <a href="logs/">logs</a>.
`;

const WEB_APPS: Partial<Record<MappedRole['kind'], string>> = {
  namenode: 'hdfs',
  journalnode: 'journal',
  datanode: 'datanode',
};

/** Contents by path within the JVM's directory. `logging` is appended to Hadoop's log4j.properties. */
export function supportFiles(
  kind: MappedRole['kind'],
  logging = '',
  metrics = METRICS,
): Readonly<Record<string, string>> {
  const app = WEB_APPS[kind];
  return {
    ...(kind === 'zookeeper'
      ? { 'logback.xml': LOGBACK, 'log4j.properties': ZOOKEEPER_LOG4J }
      : { 'log4j.properties': HADOOP_LOG4J + logging, 'hadoop-metrics2.properties': metrics }),
    ...(app && {
      [`webapps/${app}/WEB-INF/web.xml`]: WEB_XML,
      [`webapps/${app}/index.html`]: INDEX,
      'webapps/static/index.html': INDEX,
    }),
  };
}
