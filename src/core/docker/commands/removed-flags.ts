import type { Flag } from '../command.ts';

/** Docker 29 still accepts the flags in this file, but only prints a deprecation warning for them. */
export const NO_CONTENT_TRUST: Flag = {
	name: 'disable-content-trust',
	type: 'bool',
	def: 'true',
	since: '29',
	hidden: true,
	deprecated: 'support for docker content trust was removed',
	text: 'Skip image verification (deprecated)'
};

export const NO_KERNEL_MEMORY: Flag = {
	name: 'kernel-memory',
	type: 'bytes',
	since: '29',
	hidden: true,
	deprecated: 'and no longer supported by the kernel',
	text: 'Kernel memory limit (deprecated)'
};
