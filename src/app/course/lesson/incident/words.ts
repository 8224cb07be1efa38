import type { IncidentTexts } from '../../../../languages/en/incident.ts';
import { INCIDENT_WORDS } from '../../catalog/incidents.ts';
import type { Settings } from '../../../page/settings/settings.svelte.ts';

/** They're loaded with an incident, before it's opened or changes its language. */
export const wordsIn = ({ language }: Settings): IncidentTexts => INCIDENT_WORDS[language].loaded!.incident;
