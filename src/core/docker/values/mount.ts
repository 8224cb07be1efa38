import type { Mount } from '../../api/wire/service.ts';
import { goQuote } from '../../formats/go-quote.ts';
import { ValueError } from '../errors.ts';
import { parseBytes } from '../format/go-values.ts';
import { cutPair, splitCsv } from './csv.ts';

/** A partially parsed mount. */
interface Draft {
	Type: string;
	Source?: string;
	Target?: string;
	ReadOnly?: boolean;
	Consistency?: string;
	BindOptions?: {
		Propagation?: string;
		NonRecursive?: boolean;
		CreateMountpoint?: boolean;
		ReadOnlyNonRecursive?: boolean;
		ReadOnlyForceRecursive?: boolean;
	};
	VolumeOptions?: {
		NoCopy?: boolean;
		Subpath?: string;
		Labels?: Record<string, string>;
		DriverConfig?: { Name?: string; Options?: Record<string, string> };
	};
	ImageOptions?: { Subpath?: string };
	TmpfsOptions?: { SizeBytes?: number; Mode?: number };
}

/** Parses a `--mount` value such as 'type=volume,source=data,target=/data'. @throws ValueError */
export function parseMount(text: string): Mount {
	const mount: Draft = { Type: 'volume' };
	for (const field of splitCsv(text)) {
		const pair = cutPair(field);
		const key = pair.key.toLowerCase();
		if (pair.value === undefined) {
			if (key === 'readonly' || key === 'ro') mount.ReadOnly = true;
			else if (key === 'bind-nonrecursive') (mount.BindOptions ??= {}).NonRecursive = true;
			else if (key === 'volume-nocopy')
				mount.VolumeOptions = { DriverConfig: {}, ...mount.VolumeOptions, NoCopy: true };
			else throw new ValueError(`invalid field '${field}' must be a key=value pair`);
			continue;
		}
		setField(mount, key, pair.value, field);
	}
	if (mount.Type === '') throw new ValueError('type is required');
	if (mount.Target === undefined || mount.Target === '') throw new ValueError('target is required');
	return validateMount(mount);
}

/** Boolean mount options. Naming one without a value sets it to true. */
const SWITCHES = ['readonly', 'ro', 'volume-nocopy', 'bind-create-src'];

/**
 * Parses `--mount` like Docker 29, which rejects stray whitespace and empty values, but doesn't require a target.
 * @throws ValueError
 */
export function parseStrictMount(text: string): Mount {
	if (text.trim() === '') throw new ValueError('value is empty');
	const mount: Draft = { Type: 'volume' };
	for (const field of splitCsv(text.trim())) {
		const { key: typed, value } = cutPair(field);
		if (typed !== typed.trim())
			throw new ValueError(`invalid option '${typed.trim()}' in '${field}': option should not have whitespace`);
		if (value?.trim() === '') throw new ValueError(`invalid value for '${typed}': value is empty`);
		if (value !== value?.trim())
			throw new ValueError(`invalid value for '${typed}' in '${field}': value should not have whitespace`);
		const key = typed.toLowerCase();
		if (key === 'bind-nonrecursive')
			throw new ValueError('bind-nonrecursive is deprecated, use bind-recursive=disabled instead');
		if (SWITCHES.includes(key)) setSwitch(mount, key, value ?? 'true');
		else if (value === undefined) throw new ValueError(`invalid field '${field}' must be a key=value pair`);
		else setField(mount, key, value, field);
	}
	const options = mount.VolumeOptions;
	if (options?.DriverConfig && Object.keys(options.DriverConfig).length === 0) delete options.DriverConfig;
	return validateMount(mount);
}

function setSwitch(mount: Draft, key: string, value: string): void {
	if (!['1', 'true', '0', 'false'].includes(value)) {
		throw new ValueError(
			`invalid value for '${key}': invalid boolean value (${goQuote(value)}): must be one of "true", "1", "false", or "0" (default "true")`
		);
	}
	if (key === 'bind-create-src') (mount.BindOptions ??= {}).CreateMountpoint = boolValue(key, value);
	else setField(mount, key, value, key);
}

function validateMount(mount: Draft): Mount {
	if (mount.VolumeOptions && mount.Type !== 'volume') {
		throw new ValueError(`cannot mix 'volume-*' options with mount type '${mount.Type}'`);
	}
	if (mount.ImageOptions && mount.Type !== 'image') {
		throw new ValueError(`cannot mix 'image-*' options with mount type '${mount.Type}'`);
	}
	if (mount.BindOptions && mount.Type !== 'bind') {
		throw new ValueError(`cannot mix 'bind-*' options with mount type '${mount.Type}'`);
	}
	if (mount.TmpfsOptions && mount.Type !== 'tmpfs') {
		throw new ValueError(`cannot mix 'tmpfs-*' options with mount type '${mount.Type}'`);
	}
	checkRecursion(mount);
	return ordered(mount);
}

/** Source: docker/cli opts/mount.go. */
function checkRecursion({ BindOptions: options, ReadOnly: isReadOnly }: Draft): void {
	const need = (how: string, what: string): never => {
		throw new ValueError(`option 'bind-recursive=${how}' requires '${what}' to be specified in conjunction`);
	};
	if (options?.ReadOnlyNonRecursive && !isReadOnly) need('writable', 'readonly');
	if (!options?.ReadOnlyForceRecursive) return;
	if (!isReadOnly) need('readonly', 'readonly');
	if (options.Propagation !== 'rprivate') need('readonly', 'bind-propagation=rprivate');
}

function setField(mount: Draft, key: string, value: string, field: string): void {
	switch (key) {
		case 'type':
			mount.Type = value.toLowerCase();
			return;
		case 'source':
		case 'src':
			mount.Source = value;
			return;
		case 'target':
		case 'dst':
		case 'destination':
			mount.Target = value;
			return;
		case 'readonly':
		case 'ro':
			mount.ReadOnly = boolValue(key, value);
			return;
		case 'consistency':
			mount.Consistency = value.toLowerCase();
			return;
		case 'bind-propagation':
			(mount.BindOptions ??= {}).Propagation = value.toLowerCase();
			return;
		case 'bind-nonrecursive':
			(mount.BindOptions ??= {}).NonRecursive = boolValue(key, value);
			return;
		case 'bind-recursive':
			setRecursive(mount, value);
			return;
		case 'volume-subpath':
			mount.VolumeOptions = { DriverConfig: {}, ...mount.VolumeOptions, Subpath: value };
			return;
		case 'image-subpath':
			(mount.ImageOptions ??= {}).Subpath = value;
			return;
		case 'volume-nocopy':
			mount.VolumeOptions = { DriverConfig: {}, ...mount.VolumeOptions, NoCopy: boolValue(key, value) };
			return;
		case 'volume-label': {
			const label = cutPair(value);
			const options = (mount.VolumeOptions = { DriverConfig: {}, ...mount.VolumeOptions });
			if (label.key !== '') (options.Labels ??= {})[label.key] = label.value ?? '';
			return;
		}
		case 'volume-driver':
			((mount.VolumeOptions ??= {}).DriverConfig ??= {}).Name = value;
			return;
		case 'volume-opt': {
			const option = cutPair(value);
			const driver = ((mount.VolumeOptions ??= {}).DriverConfig ??= {});
			if (option.key !== '') (driver.Options ??= {})[option.key] = option.value ?? '';
			return;
		}
		case 'tmpfs-size':
			(mount.TmpfsOptions ??= {}).SizeBytes = sizeValue(key, value);
			return;
		case 'tmpfs-mode':
			if (!/^[0-7]+$/.test(value)) throw new ValueError(`invalid value for ${key}: ${value}`);
			(mount.TmpfsOptions ??= {}).Mode = parseInt(value, 8);
			return;
		default:
			throw new ValueError(`unexpected key '${key}' in '${field}'`);
	}
}

function boolValue(key: string, value: string): boolean {
	if (['1', 't', 'T', 'TRUE', 'true', 'True'].includes(value)) return true;
	if (['0', 'f', 'F', 'FALSE', 'false', 'False'].includes(value)) return false;
	throw new ValueError(`invalid value for ${key}: ${value}`);
}

function sizeValue(key: string, value: string): number {
	try {
		return parseBytes(value);
	} catch (error) {
		if (error instanceof ValueError) throw new ValueError(`invalid value for ${key}: ${value}`);
		throw error;
	}
}

/** Returns the mount with its fields in the API's order. */
function ordered(mount: Draft): Mount {
	const keys = [
		'Type',
		'Source',
		'Target',
		'ReadOnly',
		'Consistency',
		'BindOptions',
		'VolumeOptions',
		'ImageOptions',
		'TmpfsOptions'
	] as const;
	const result: Record<string, unknown> = {};
	for (const key of keys) if (mount[key] !== undefined) result[key] = mount[key];
	return result;
}

/** Applies `bind-recursive`, which controls how submounts are included. Source: docker/cli opts/mount.go. */
function setRecursive(mount: Draft, value: string): void {
	switch (value) {
		case 'enabled':
			return;
		case 'disabled':
			(mount.BindOptions ??= {}).NonRecursive = true;
			return;
		case 'writable':
			(mount.BindOptions ??= {}).ReadOnlyNonRecursive = true;
			return;
		case 'readonly':
			(mount.BindOptions ??= {}).ReadOnlyForceRecursive = true;
			return;
		default:
			throw new ValueError(
				`invalid value for bind-recursive: ${value} (must be "enabled", "disabled", "writable", or "readonly")`
			);
	}
}
