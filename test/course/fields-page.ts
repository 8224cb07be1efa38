// Generates the pages about fields in docs/lessons from the types and doc comments of the fields that goal expressions can use.
import ts from 'typescript';

const SNAPSHOT = 'src/core/lesson/snapshot/snapshot.ts';
const TEST = 'src/core/lesson/run/test-goal.ts';
/** Listing these files saves the compiler from reading the whole simulation. */
const PARTS = [
	'src/core/trace-events.ts',
	'src/core/lesson/snapshot/programs.ts',
	'src/core/lesson/snapshot/visitor-facts.ts'
];

const NOTICE = `<!-- Generated from ${SNAPSHOT}. To update it: npm run fix -->`;
const HEAD = `${NOTICE}

# Fields for goals

These are the fields that [expressions](goals.md) can read. \`before\` has them as they were when the step began. Read a map by
name, as in \`services.web.running\` or \`services['my-web'].running\`, and search a list with \`tasks.exists(t, t.state == 'failed')\`.
Times are in virtual seconds. Classic Swarm has [fields of its own](classic-fields.md).`;

/** Shortens a field's comment for a table cell. */
const cell = (comment: string): string =>
	comment
		.replace(/^The (\w)/, (_, first: string) => first.toUpperCase())
		.replace(/^True if/, 'Whether')
		.replace(', in virtual seconds', '');

/** Returns the text of each page, by its path. */
export function fieldsPages(): Record<string, string> {
	const program = ts.createProgram([SNAPSHOT, TEST, ...PARTS], { noResolve: true, types: [], lib: ['lib.es5.d.ts'] });
	const checker = program.getTypeChecker();
	const exported = (file: string, name: string): ts.Type =>
		checker.getDeclaredTypeOfSymbol(
			checker.tryGetMemberInModuleExports(name, checker.getSymbolAtLocation(program.getSourceFile(file)!)!)!
		);
	const typeOf = (field: ts.Symbol): ts.Type => checker.getTypeOfSymbol(field).getNonNullableType();
	const about = (field: ts.Symbol): string =>
		ts.displayPartsToString(field.getDocumentationComment(checker)).replace(/\s+/g, ' ').replaceAll("''", "`''`");
	const itemOf = (type: ts.Type): ts.Type | undefined =>
		checker.isArrayType(type) ? type.getNumberIndexType() : type.getStringIndexType();
	const fieldsOf = (type: ts.Type): ts.Symbol[] =>
		type.flags & (ts.TypeFlags.Object | ts.TypeFlags.Intersection) ? type.getProperties() : [];
	const nameOf = (type: ts.Type): string => {
		if (type.flags & ts.TypeFlags.Any) throw new Error("A field's type is in a file that PARTS doesn't list.");
		const item = itemOf(type);
		if (item) return `${checker.isArrayType(type) ? 'list' : 'map'} of ${nameOf(item)}`;
		const names = fieldsOf(type).map(({ name }) => name);
		return names.length > 0 ? `\`{${names.join(', ')}}\`` : checker.typeToString(type).replace('{}', 'anything');
	};
	const table = (fields: ts.Symbol[]): string =>
		[
			'| Field | Type | Meaning |',
			'|---|---|---|',
			...fields.map((one) => `| \`${one.name}\` | ${nameOf(typeOf(one))} | ${cell(about(one))} |`)
		].join('\n');
	const inside = (type: ts.Type): ts.Symbol[] => fieldsOf(itemOf(type) ?? type);
	const section = (name: string, type: ts.Type, text: string): string[] => {
		const kind = itemOf(type) ? `A ${nameOf(type).split(' ')[0]!}. ` : '';
		return [`## ${name}`, kind + text, table(inside(type))];
	};
	const all = exported(SNAPSHOT, 'Snapshot').getProperties();
	const plain = all.filter((one) => inside(typeOf(one)).length === 0);
	const classic = all.find(({ name }) => name === 'classic')!;
	const sections = all.filter((one) => one !== classic && !plain.includes(one));
	const page = (...parts: string[]): string => `${parts.join('\n\n')}\n`;
	return {
		'docs/lessons/fields.md': page(
			HEAD,
			table(plain),
			...sections.flatMap((one) => section(one.name, typeOf(one), about(one))),
			...section(
				'test',
				exported(TEST, 'TestFacts'),
				'Only in incidents, and in goals with a [test](goals.md#challenges).'
			)
		),
		'docs/lessons/classic-fields.md': page(
			NOTICE,
			'# Fields for Classic Swarm',
			'[Expressions](goals.md) can read these, along with [the other fields](fields.md).',
			...section(classic.name, typeOf(classic), about(classic))
		)
	};
}
