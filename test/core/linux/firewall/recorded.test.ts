import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { singleQuoted } from '../../../../src/core/formats/shell-quote.ts';
import { startMachines } from '../../world/started-machines.ts';

// The expected output was recorded by record.sh, on a Debian 12 machine without Docker.
test.each(['iptables', 'ufw', 'ports'])("%s.txt: the output matches the real tools'", (name) => {
	const recorded = readFileSync(new URL(`${name}.txt`, import.meta.url), 'utf8');
	const { run } = startMachines('29', { formed: false });
	run('systemctl stop docker.socket docker');
	const commands = [...recorded.matchAll(/^\$ (.*)/gm)].map(([, line]) => line!);
	const played = commands.map(
		(line) => `$ ${line}\n${run(`bash -c ${singleQuoted(line)} </dev/null 2>&1 || echo "[exit $?]"`)}`
	);
	console.log(`${name}: ${commands.length} command lines`);
	expect(played.join('')).toBe(recorded);
});
