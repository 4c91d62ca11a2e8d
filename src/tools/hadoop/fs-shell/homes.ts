/** Where a user is at home: what relative paths begin with, and where the trash lies. */
import type { Configuration } from '../../../config/hadoop/contract.js';

/** In HDFS. */
export const homeDirectory = (conf: Configuration, user: string): string =>
  below(conf.getText('dfs.user.home.dir.prefix') ?? '/user', user);

/** Under `viewfs://NAME`. */
export const homeInView = (conf: Configuration, name: string, user: string): string =>
  below(conf.get(`fs.viewfs.mounttable.${tableOf(conf, name)}.homedir`) ?? '/user', user);

/** The mount table that `viewfs://NAME` means. */
export const tableOf = (conf: Configuration, name: string): string =>
  name || conf.get('fs.viewfs.mounttable.default.name.key') || 'default';

const below = (prefix: string, user: string): string => `${prefix.replace(/\/+$/, '')}/${user}`;
