import { Failure, gnuProgram } from '../common/options.ts';

/** Implements `crontab -l`, which lists the jobs that a lesson has set up. The jobs never run. */
export const crontab = gnuProgram(
	{ name: 'crontab', short: 'lu:', unsimulated: 'e r i n', help: 'usage: crontab [-u user] -l' },
	function* ({ machine, stdout, stderr }, options) {
		if (!options.has('l')) throw new Failure('swarmlab only simulates `crontab -l`', 1);
		const user = options.value('u') ?? 'root';
		const path = `/var/spool/cron/crontabs/${user}`;
		if (!machine.files.exists(path)) {
			yield* stderr.write(`no crontab for ${user}\n`);
			return 1;
		}
		yield* stdout.write(machine.files.read(path));
		machine.sim.notes.show("Swarmlab doesn't run cron jobs. To see what one does, run its command yourself.");
		return 0;
	}
);
