/** A machine that has a terminal, in a simulation or in a real swarm. */
export interface MachineInfo {
	name: string;
	address: string;
	role: 'manager' | 'worker';
}
