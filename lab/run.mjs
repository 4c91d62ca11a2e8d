// The launcher of 0.6.0 and earlier, which users' scripts may call.
import launcher from './run.cjs';

void launcher.run(process.argv[2], process.argv.slice(3));
