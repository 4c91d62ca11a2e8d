// For a script outside vitest. In what it imports afterwards, as under vitest, a test's imports mean the compiled
// sources and the other tests' TypeScript.
import { registerHooks } from 'node:module';

registerHooks({
  resolve(specifier, context, next) {
    if (!context.parentURL?.includes('/test/') || !/^\..*\.js$/.test(specifier)) return next(specifier, context);
    const isCompiled = /\/(src|dist)\//.test(specifier);
    return next(isCompiled ? specifier.replace('/src/', '/dist/') : specifier.replace(/js$/, 'ts'), context);
  },
});
