/**
 * All that `hdfs dfs` loads when a line needs it, loaded at once: in the simulator nothing may wait for files of this
 * machine, and loading a module does.
 */
import '../../../hdfs-client/dfs-client.js';
import './acl.js';
import './blocks.js';
import './copy.js';
import './count.js';
import './delete.js';
import './display.js';
import './find.js';
import './help-texts.js';
import './ls.js';
import './merge.js';
import './names.js';
import './permissions.js';
import './plain-text.js';
import './snapshots.js';
import './space.js';
import './stat.js';
import './xattr.js';
