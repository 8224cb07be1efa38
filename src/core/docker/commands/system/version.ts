import { INSPECT_FORMAT } from '../format-flag.ts';
import { NO_ARGS, type Command } from '../../command.ts';
import type { CommandContext } from '../../context.ts';
import { CliError, EndpointError } from '../../errors.ts';
import { wrapTemplateError } from '../../format/list.ts';
import { Template, TemplateError } from '../../format/template.ts';
import { ansic } from '../../../formats/go-time.ts';
import type { Era } from '../../../era/era.ts';
import type { VersionResponse } from '../../../api/wire/system.ts';
import type { Process } from '../../../sim/process.ts';
import { KUBECONFIG } from '../stack/kubernetes-flags.ts';

interface ClientVersion {
	Platform?: { Name: string };
	Version: string;
	ApiVersion: string;
	DefaultAPIVersion: string;
	GitCommit: string;
	GoVersion: string;
	Os: string;
	Arch: string;
	BuildTime: string;
	Context?: string;
	Experimental?: boolean;
}

/** The width of the label column in `docker version`. */
const LABEL_WIDTH = 20;

export const version: Command = {
	path: 'version',
	use: '[OPTIONS]',
	short: 'Show the Docker version information',
	flags: [INSPECT_FORMAT, KUBECONFIG],
	args: NO_ARGS,
	*run(context) {
		const format = context.flags.string('format');
		const { server, failure } = yield* fetchServerVersion(context);
		const client = clientVersion(context);
		if (format === '') {
			yield* context.print(describe(context.era, client, server));
		} else {
			const isJson = format === 'json' && context.era.capabilities.jsonFormat;
			yield* printTemplate(context, isJson ? '{{json .}}' : format, client, { server, failure });
		}
		if (failure) throw failure;
		return 0;
	}
};

function* printTemplate(
	context: CommandContext,
	format: string,
	client: ClientVersion,
	{ server, failure }: { server: VersionResponse | undefined; failure: CliError | undefined }
): Process<void> {
	try {
		const template = new Template(format, 'version');
		// Templates use the Go field name APIVersion, but the JSON key is ApiVersion.
		const go = <T extends { ApiVersion: string }>(value: T): T =>
			Object.defineProperty({ ...value }, 'APIVersion', { value: value.ApiVersion, enumerable: false });
		yield* context.printLine(
			template.execute({ Client: go(client), Server: server ? go(server) : null }, 'system.versionInfo', context.era.id)
		);
	} catch (error) {
		if (error instanceof TemplateError) {
			yield* context.printLine(error.written);
			throw failure ?? new CliError(error.message);
		}
		throw wrapTemplateError(error, 64);
	}
}

function* fetchServerVersion(context: CommandContext): Process<{ server?: VersionResponse; failure?: CliError }> {
	try {
		const server = yield* context.engine.get<VersionResponse>('/version');
		for (const { Details: details } of server.Components ?? []) {
			if (details?.['BuildTime']) details['BuildTime'] = ansic(details['BuildTime']);
		}
		return { server };
	} catch (error) {
		if (error instanceof CliError && !(error instanceof EndpointError)) return { failure: error };
		throw error;
	}
}

function clientVersion(context: CommandContext): ClientVersion {
	const { client, capabilities } = context.era;
	const { experimental } = capabilities;
	return {
		...(experimental === undefined && client.platform === '' ? {} : { Platform: { Name: client.platform } }),
		Version: client.version,
		ApiVersion: context.engine.shownVersion,
		DefaultAPIVersion: client.apiVersion,
		GitCommit: client.gitCommit,
		GoVersion: client.goVersion,
		Os: client.os,
		Arch: client.arch,
		BuildTime: client.built,
		...(capabilities.namesContext ? { Context: context.contextName } : {}),
		...(experimental === undefined ? {} : { Experimental: experimental })
	};
}

function describe(era: Era, client: ClientVersion, server: VersionResponse | undefined): string {
	const downgraded =
		client.ApiVersion === client.DefaultAPIVersion ? '' : ` (downgraded from ${client.DefaultAPIVersion})`;
	const { platform: builtBy } = era.client;
	let text = `Client:${builtBy === '' ? '' : ` ${builtBy}`}\n`;
	text += line(' Version:', client.Version) + line(' API version:', client.ApiVersion + downgraded);
	text += line(' Go version:', client.GoVersion) + line(' Git commit:', client.GitCommit);
	text += line(' Built:', client.BuildTime) + line(' OS/Arch:', `${client.Os}/${client.Arch}`);
	if (client.Context !== undefined) text += line(' Context:', client.Context);
	if (client.Experimental !== undefined) text += line(' Experimental:', String(client.Experimental));
	if (!server) return text;
	const platform = server.Platform?.Name ?? '';
	text += `\nServer:${platform === '' ? '' : ` ${platform}`}\n`;
	for (const component of server.Components ?? [engineComponent(server)]) {
		const details = component.Details ?? {};
		text += ` ${component.Name}:\n` + line('  Version:', component.Version);
		if (component.Name === 'Engine') {
			text += line(
				'  API version:',
				`${details['ApiVersion'] ?? ''} (minimum version ${details['MinAPIVersion'] ?? ''})`
			);
			text += line('  Go version:', details['GoVersion'] ?? '') + line('  Git commit:', details['GitCommit'] ?? '');
			text +=
				line('  Built:', details['BuildTime'] ?? '') +
				line('  OS/Arch:', `${details['Os'] ?? ''}/${details['Arch'] ?? ''}`);
			text += line('  Experimental:', details['Experimental'] ?? '');
		} else {
			for (const key of Object.keys(details).sort()) text += line(`  ${key}:`, details[key]!);
		}
	}
	return text;
}

/** Builds the Engine component for engines before API 1.35, which don't list their components. */
function engineComponent(server: VersionResponse): { Name: string; Version: string; Details: Record<string, string> } {
	return {
		Name: 'Engine',
		Version: server.Version,
		Details: {
			ApiVersion: server.ApiVersion,
			MinAPIVersion: server.MinAPIVersion ?? '',
			GitCommit: server.GitCommit,
			GoVersion: server.GoVersion,
			Os: server.Os,
			Arch: server.Arch,
			BuildTime: ansic(server.BuildTime ?? ''),
			Experimental: String(server.Experimental ?? false)
		}
	};
}

function line(name: string, value: string): string {
	return `${name.padEnd(LABEL_WIDTH)}${value}\n`;
}
