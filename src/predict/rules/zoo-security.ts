/** Rules about security settings in zoo.cfg that ZooKeeper refuses without another one. A lab's copy omits them. */
import type { Rule, Said } from '../finding.js';
import { zooWhere, type ZooSubject } from '../subject.js';

const ENABLED = 'quorum.auth.enableSasl';
const LEARNER = 'quorum.auth.learnerRequireSasl';
const SERVER = 'quorum.auth.serverRequireSasl';
const FACTORY = 'serverCnxnFactory';
const NETTY = 'org.apache.zookeeper.server.NettyServerCnxnFactory';
const NIO = 'org.apache.zookeeper.server.NIOServerCnxnFactory';
const SASL_PROVIDER = 'org.apache.zookeeper.server.auth.SASLAuthenticationProvider';

const settingOf = ({ file }: ZooSubject, key: string): string => file.properties.get(key)?.value ?? '';
const isOn = (zoo: ZooSubject, key: string): boolean => settingOf(zoo, key).toLowerCase() === 'true';
const hasSecurePort = (zoo: ZooSubject): boolean => !/^0*$/.test(settingOf(zoo, 'secureClientPort'));

/** `value` is in capitals where the user has to choose it. */
const needs = ({ file }: ZooSubject, key: string, other: string, value: string): Said => ({
  title: `ZooKeeper does not serve with ${key}, unless it also has ${other}=${value.split('.').at(-1)}`,
  where: [zooWhere(file, key)],
  values: { key: other, value },
});

/** QuorumPeerConfig.parseProperties and NIOServerCnxnFactory.configure. No JVM flag overrides these lines. */
function contradictions(zoo: ZooSubject): Said[] {
  const asking = [SERVER, LEARNER].find((key) => isOn(zoo, key));
  const lacking = [ENABLED, LEARNER].filter((key) => !isOn(zoo, key));
  return [
    ...(asking === undefined ? [] : lacking.map((key) => needs(zoo, asking, key, 'true'))),
    ...(settingOf(zoo, 'secureClientPortAddress') !== '' && !hasSecurePort(zoo)
      ? [needs(zoo, 'secureClientPortAddress', 'secureClientPort', 'PORT')]
      : []),
    ...(hasSecurePort(zoo) && settingOf(zoo, FACTORY) === NIO ? [needs(zoo, 'secureClientPort', FACTORY, NETTY)] : []),
  ];
}

/** NIOServerCnxnFactory and AuthenticationHelper. A JVM flag outside the files may supply what is missing. */
function omissions(zoo: ZooSubject): Said[] {
  const { flags } = zoo;
  const isSet = (key: string): boolean => zoo.file.properties.has(key) || flags.has(`zookeeper.${key}`);
  const keys = [...zoo.file.properties.keys(), ...flags.keys()];
  const hasProvider = keys.some((key) => /^(zookeeper\.)?authProvider\./.test(key));
  const needsSasl = isOn(zoo, 'sessionRequireClientSASLAuth');
  const isEnforced = !needsSasl && isOn(zoo, 'enforce.auth.enabled');
  const enforcesSasl = isEnforced && /(^|,)\s*sasl\s*(,|$)/.test(settingOf(zoo, 'enforce.auth.schemes'));
  return [
    ...(hasSecurePort(zoo) && !isSet(FACTORY) ? [needs(zoo, 'secureClientPort', FACTORY, NETTY)] : []),
    ...((needsSasl || enforcesSasl) && !hasProvider
      ? [
          needs(
            zoo,
            needsSasl ? 'sessionRequireClientSASLAuth' : 'enforce.auth.schemes',
            'authProvider.1',
            SASL_PROVIDER,
          ),
        ]
      : []),
    ...(isEnforced && !isSet('enforce.auth.schemes')
      ? [needs(zoo, 'enforce.auth.enabled', 'enforce.auth.schemes', 'SCHEME')]
      : []),
  ];
}

export const ZOO_SECURITY_RULES: readonly Rule[] = [
  {
    id: 'zoo-security-contradiction',
    severity: 'error',
    condition: 'security-refused/zookeeper',
    look: ({ zoo }) => zoo.flatMap(contradictions),
  },
  {
    id: 'zoo-security-incomplete',
    severity: 'warning',
    condition: 'security-refused/zookeeper-flag',
    look: ({ zoo }) => zoo.flatMap(omissions),
  },
];
