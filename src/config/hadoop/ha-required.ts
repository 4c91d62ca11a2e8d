/**
 * Apache's programs ask whether HA is enabled before they look for their own NameNode, so that is the error for
 * files that describe no pair of NameNodes. Mirrors HAUtil.isHAEnabled and its callers.
 */
import { LabError } from '../../base/errors.js';
import { symptomOr } from '../../base/symptoms.js';
import type { Configuration } from './contract.js';
import { getSuffixed, hasRpcAddress, nameNodeIds, nameserviceIds, SHARED_EDITS } from './nameservice.js';

/** `always`: a ZKFC and `-bootstrapStandby`. `for-shared-edits`: a NameNode and its other tools. */
export type HaNeed = 'always' | 'for-shared-edits';

/** Returns `error`, which explains why no NameNode was found, after Apache's message if HA is needed and missing. */
export function withoutRequiredHa(conf: Configuration, need: HaNeed, error: LabError): LabError {
  const ids = nameserviceIds(conf);
  const isHa = (id: string): boolean =>
    nameNodeIds(conf, id).filter((nameNode) => hasRpcAddress(conf, id, nameNode)).length > 1;
  if (ids.some(isHa) || (need === 'for-shared-edits' && !getSuffixed(conf, SHARED_EDITS, ids[0]))) return error;
  const apache =
    need === 'always'
      ? 'HA is not enabled for this namenode.'
      : 'Invalid configuration: a shared edits dir must not be specified if HA is not enabled.';
  const { message, remedy } =
    ids.length > 0
      ? error
      : {
          message: 'dfs.nameservices is not set: HA needs a nameservice',
          remedy: 'Set dfs.nameservices and dfs.ha.namenodes.<nameservice> in hdfs-site.xml.',
        };
  return new LabError(error.code, symptomOr(apache, `${apache} ${message}`), {
    remedy,
    data: error.data,
    cause: error,
  });
}
