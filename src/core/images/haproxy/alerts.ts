import type { Process } from '../../sim/process.ts';
import type { ContainerSys } from '../../engine/runtime/program.ts';

export function alert(sys: ContainerSys, level: 'ALERT' | 'WARNING' | 'NOTICE', text: string): Process<void> {
	return sys.stderr.write(`${`[${level}]`.padEnd(11)}(1) : ${text}\n`);
}
