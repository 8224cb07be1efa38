import { SqlError } from '../common/sql/error.ts';
import { tokenize } from '../common/sql/tokens.ts';
import type { Release } from './versions.ts';
import type { MysqlError } from './errors.ts';

export interface Account {
	user: string;
	/**
	 * The host that the user may connect from: 'localhost', an IP address, or a pattern ending in '%', such as '10.0.%'.
	 */
	host: string;
	password: string;
	/**
	 * The databases on which the account has all privileges. '*' means all databases, and also allows managing accounts.
	 */
	databases: string[];
}

type Name = Pick<Account, 'user' | 'host'>;

export const LOCAL = 'localhost';
export const ALL = '*';
/** Matches account management statements, which are parsed in this file instead of by the SQL parser. */
const ACCOUNT_STATEMENT = /^\s*((alter|create|drop)\s+user|set\s+password|grant|flush\s+privileges)\b/i;

/**
 * Finds the account for a user who connects from the host `from`. An exact host match takes precedence over a wildcard.
 */
export function accountFor(accounts: readonly Account[], user: string, from: string): Account | undefined {
	const own = accounts.filter((account) => account.user === user);
	return (
		own.find(({ host }) => host === from) ??
		own.find(({ host }) => host.endsWith('%') && from.startsWith(host.slice(0, -1)))
	);
}

export function nameOf({ user, host }: Name): string {
	return `'${user}'@'${host}'`;
}

export function isAccountStatement(query: string): boolean {
	return ACCOUNT_STATEMENT.test(query);
}

/**
 * Executes the basic forms of CREATE USER, ALTER USER, DROP USER, SET PASSWORD, GRANT ALL and FLUSH PRIVILEGES.
 * @returns the MySQL error, or undefined on success
 * @throws SqlError if the syntax isn't simulated
 */
export function executeAccountStatement(
	query: string,
	accounts: Account[],
	currentUser: Account,
	{ isMaria, version }: Release
): MysqlError | undefined {
	const words = new AccountParser(query, currentUser);
	const find = (name: Name): Account | undefined => accounts.find((account) => nameOf(account) === nameOf(name));
	const isMysql9 = !isMaria && Number.parseInt(version) >= 9;
	const reason = (name: Name): string =>
		isMysql9 ? ` (User account ${find(name) ? 'already exists' : 'does not exist'})` : '';
	const failed = (operation: string, name: Name): MysqlError => ({
		code: 1396,
		state: 'HY000',
		message: `Operation ${operation} failed for ${nameOf(name)}${reason(name)}`
	});
	const needs = (privilege: string): MysqlError | undefined =>
		currentUser.databases.includes(ALL)
			? undefined
			: {
					code: 1227,
					state: '42000',
					message: `Access denied; you need (at least one of) the ${privilege} privilege(s) for this operation`
				};
	const noRow: MysqlError = {
		code: 1133,
		state: isMaria ? '28000' : '42000',
		message: "Can't find any matching row in the user table"
	};

	if (words.take('flush', 'privileges'))
		return words.end() ?? needs(isMysql9 ? 'RELOAD or FLUSH_PRIVILEGES' : 'RELOAD');
	if (words.take('grant')) {
		const { database, name } = words.grant();
		const account = find(name);
		if (!currentUser.databases.includes(ALL))
			return {
				code: 1044,
				state: '42000',
				message: `Access denied for user ${nameOf(currentUser)} to database '${database}'`
			};
		if (!account)
			return isMaria
				? noRow
				: { code: 1410, state: '42000', message: 'You are not allowed to create a user with GRANT' };
		account.databases.push(database);
		return undefined;
	}
	if (words.take('set', 'password')) {
		const name = words.take('for') ? words.name() : currentUser;
		const password = words.assignedPassword();
		const account = find(name);
		if (account !== currentUser && !currentUser.databases.includes(ALL))
			return {
				code: 1044,
				state: '42000',
				message: `Access denied for user ${nameOf(currentUser)} to database 'mysql'`
			};
		if (!account) return noRow;
		account.password = password;
		return undefined;
	}
	const verb = ['create', 'alter', 'drop'].find((each) => words.take(each, 'user')) ?? words.unsimulated();
	const isOptional = words.take('if', 'not', 'exists') || words.take('if', 'exists');
	const name = words.name();
	const password = verb === 'drop' ? '' : words.identifiedBy(verb === 'create');
	words.end();
	const account = find(name);
	// MySQL, unlike MariaDB, lets any user change their own password with ALTER USER.
	const refusal = verb === 'alter' && account === currentUser && !isMaria ? undefined : needs('CREATE USER');
	if (refusal) return refusal;
	if ((verb === 'create') === (account !== undefined))
		return isOptional ? undefined : failed(`${verb.toUpperCase()} USER`, name);
	if (!account) accounts.push({ ...name, password, databases: [] });
	else if (verb === 'alter') account.password = password;
	else accounts.splice(accounts.indexOf(account), 1);
	return undefined;
}

/** Parses the clauses of account management statements. */
class AccountParser {
	private readonly tokens;

	constructor(
		private readonly query: string,
		private readonly me: Name
	) {
		this.tokens = tokenize(query, 'mysql');
	}

	take(...words: readonly string[]): boolean {
		const isNext = words.every(
			(word, i) => this.tokens[i]?.kind !== 'string' && this.tokens[i]?.text.toLowerCase() === word
		);
		if (isNext) this.tokens.splice(0, words.length);
		return isNext;
	}

	name(): Name {
		if (this.take('user', '(', ')') || this.take('current_user', '(', ')') || this.take('current_user')) return this.me;
		return { user: this.text(), host: this.take('@') ? this.text() : '%' };
	}

	/** Parses `IDENTIFIED [WITH plugin] BY 'password'` and returns the password. The plugin is ignored. */
	identifiedBy(isOptional: boolean): string {
		if (!this.take('identified')) return isOptional ? '' : this.unsimulated();
		if (this.take('with')) this.text();
		return this.take('by') ? this.password() : this.unsimulated();
	}

	assignedPassword(): string {
		if (!this.take('=')) this.unsimulated();
		const isCall = this.take('password', '(');
		const password = this.password();
		if (isCall) this.take(')');
		this.end();
		return password;
	}

	grant(): { database: string; name: Name } {
		if (!this.take('all', 'privileges', 'on') && !this.take('all', 'on')) this.unsimulated();
		const database = this.take(ALL) ? ALL : this.text();
		if (!this.take('.', '*', 'to')) this.unsimulated();
		const name = this.name();
		this.take('with', 'grant', 'option');
		this.end();
		return { database, name };
	}

	end(): undefined {
		this.take(';');
		return this.tokens[0]!.kind === 'end' ? undefined : this.unsimulated();
	}

	unsimulated(): never {
		throw new SqlError({ kind: 'unsimulated', what: this.query.trim().replace(/\s+/g, ' ') });
	}

	private password(): string {
		return this.tokens[0]!.kind === 'string' ? this.text() : this.unsimulated();
	}

	private text(): string {
		return ['word', 'name', 'string'].includes(this.tokens[0]!.kind) ? this.tokens.shift()!.text : this.unsimulated();
	}
}
