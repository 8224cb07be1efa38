// Runs the commands in the given files on a real engine, and saves their output as the expected results:
//   tsx test/core/engine/containers/record.ts 'COMMAND THAT RUNS ITS ARGUMENT ON A MANAGER NAMED mgr1' FILE...
// The manager must run Debian 12, because its programs are used in place of the `debian` image.
// test/core/images/catalog/record.ts describes the file format.
import { spawnSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { marked, recordedCommands } from '../../images/catalog/recording.ts';
import { prelude } from './recorded.ts';

const [shell = '', ...files] = process.argv.slice(2);
const run = (command: string): Parameters<typeof marked>[0] => {
	const script = prelude('-v /usr:/usr:ro rt-debian') + command;
	const { stdout, stderr, status } = spawnSync('sh', ['-c', `${shell} "$0"`, script], { encoding: 'utf8', input: '' });
	return { stdout, stderr, code: status ?? -1 };
};

run(`cd $(mktemp -d); mkdir -m 1777 tmp; mkdir etc run; cp -a /bin /lib /lib64 .; cp /usr/share/base-passwd/passwd.master etc/passwd
cp /usr/share/base-passwd/group.master etc/group; chmod 755 .; tar -c . | docker import -c 'ENV LANG=C.UTF-8' - rt-debian; rm -r "$PWD"`);
for (const file of files) {
	const text = readFileSync(file, 'utf8');
	const head = text.split('\n').filter((line) => line.startsWith('#'));
	const lines = recordedCommands(text).flatMap(({ command }) => [`$ ${command}`, ...marked(run(command))]);
	writeFileSync(file, `${[...head, ...lines].join('\n')}\n`);
}
run('docker rmi rt-debian');
