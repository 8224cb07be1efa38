import type { Process } from '../../sim/process.ts';
import type { ContainerSys } from '../../engine/runtime/program.ts';

export function alert(world: ContainerSys, level: 'ALERT' | 'WARNING' | 'NOTICE', text: string): Process<void> {
	return world.stderr.write(`${`[${level}]`.padEnd(11)}(1) : ${text}\n`);
}
