/** ZooKeeper's configuration: what other folders use of config/zookeeper. */
export { envFilesIn, isJmxDisabled, systemProperties, zooEnvironment } from './zookeeper/jvm-flags.js';
export { clientLogin, clientPacketLimit, clientTls } from './zookeeper/client-settings.js';
export { clientOf, loadZooConfig, sessionLimits, zooConfigOf } from './zookeeper/load.js';
export { Settings } from './zookeeper/settings.js';
export { readMyId } from './zookeeper/my-id.js';
export { parseZoo, readLines, readZooFile, readZooText, type ZooFile } from './zookeeper/zoo-file.js';
