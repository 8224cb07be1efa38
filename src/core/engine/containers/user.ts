import { ApiError } from '../../api/error.ts';
import type { HostConfig } from '../../api/wire/container.ts';
import type { Files } from '../../sim/fs/files.ts';
import { accountRows } from '../../formats/accounts.ts';
import type { User } from '../../sim/sys.ts';

const MAX_ID = 2 ** 31 - 1;

/**
 * Resolves a user such as 'node', '1000' or 'www-data:www-data' from the container's /etc/passwd and /etc/group.
 * Source: moby/sys/user, GetExecUser; messages from Docker 20.10.
 * @param allowsAnyUser accept unknown names, for images whose accounts we don't know
 * @param added the groups from `--group-add`
 * @throws ApiError if the user or group doesn't exist
 */
export function findUser(text: string, files: Files, allowsAnyUser: boolean, added: readonly string[] = []): User {
	const [user = '', group = ''] = text.split(':');
	const users = accountRows(files, 'passwd');
	const found = users.find(([name, , uid]) => name === (user || 'root') || uid === user);
	const id = numberOf(user);
	if (!found && id === undefined && user !== '' && !allowsAnyUser)
		throw new ApiError('system', `unable to find user ${user}: no matching entries in passwd file`);
	const groups = accountRows(files, 'group');
	const wanted = group || (found?.[3] ?? '0');
	const foundGroup = groups.find(([name, , gid]) => name === wanted || gid === wanted);
	const groupId = numberOf(wanted);
	if (!foundGroup && groupId === undefined && !allowsAnyUser)
		throw new ApiError('system', `unable to find group ${group}: no matching entries in group file`);
	const uid = Number(found?.[2] ?? id ?? (user === '' ? 0 : 1000));
	const gid = Number(foundGroup?.[2] ?? groupId ?? 1000);
	if (uid > MAX_ID || uid < 0 || gid > MAX_ID || gid < 0)
		throw new ApiError('system', `uids and gids must be in range 0-${MAX_ID}`);
	const name = found?.[0] ?? (id === undefined ? user || 'root' : undefined);
	// Supplementary groups from /etc/group only apply if no group was specified.
	const listing = group === '' ? groups.filter(([, , , members]) => members?.split(',').includes(name ?? '?')) : [];
	const more = [...listing.map(([, , number]) => Number(number)), ...added.map((text) => addedGroup(text, groups))];
	return {
		uid,
		gid,
		...(more.length === 0 ? {} : { groups: more }),
		...(name === undefined ? {} : { name }),
		...(foundGroup ? { group: foundGroup[0]! } : {}),
		home: found?.[5] ?? '/'
	};
}

export function addedGroups(hostConfig: HostConfig): readonly string[] {
	return (hostConfig['GroupAdd'] ?? []) as string[];
}

function addedGroup(text: string, groups: readonly string[][]): number {
	const id = numberOf(groups.find(([name]) => name === text)?.[2] ?? text);
	if (id === undefined) throw new ApiError('system', `Unable to find group ${text}: no matching entries in group file`);
	return id;
}

function numberOf(text: string): number | undefined {
	return /^-?\d+$/.test(text) ? Number(text) : undefined;
}
