/** Which packages of package-lock.json this machine needs. */

/** As npm's `os`, `cpu` and `libc` name it. Only the diagnostic report shows the C library. */
function thisPlatform() {
  // Otherwise the report looks up the name of every socket's peer.
  process.report.excludeNetwork = true;
  const { platform, arch, glibcVersionRuntime } = process.report.getReport().header;
  return { os: platform, cpu: arch, libc: glibcVersionRuntime === undefined ? 'musl' : 'glibc' };
}

/** A package such as the bundler has an optional dependency for each platform, and cannot run without its own. */
const isBinaryFor = (platform, locked) =>
  locked?.cpu !== undefined && Object.entries(platform).every(([key, value]) => locked[key]?.includes(value) ?? true);

/** Returns the path of the package that the one at `from` imports as `name`. */
function resolve(packages, from, name) {
  const path = `${from}${from === '' ? '' : '/'}node_modules/${name}`;
  if (path in packages || from === '') return path;
  return resolve(packages, from.slice(0, Math.max(0, from.lastIndexOf('/node_modules/'))), name);
}

/** Returns the paths of the packages with these names, of their dependencies and peers, and of their binaries. */
export function neededPackages(packages, names, platform = thisPlatform()) {
  const needed = new Set(names.map((name) => resolve(packages, '', name)));
  for (const from of needed) {
    const { dependencies, optionalDependencies, peerDependencies = {}, peerDependenciesMeta } = packages[from] ?? {};
    const pathsOf = (ranges = {}) => Object.keys(ranges).map((name) => resolve(packages, from, name));
    const binaries = pathsOf(optionalDependencies).filter((path) => isBinaryFor(platform, packages[path]));
    const peers = Object.entries(peerDependencies).filter(([name]) => !peerDependenciesMeta?.[name]?.optional);
    for (const path of [...pathsOf({ ...dependencies, ...Object.fromEntries(peers) }), ...binaries]) needed.add(path);
  }
  return [...needed];
}
