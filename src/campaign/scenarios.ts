/** The scenarios by name. */
import type { Scenario, ScenarioName } from './scenario.js';
import { dataScenario, haScenario } from './ha-scenario.js';
import { qjmScenario } from './qjm-scenario.js';
import { recipesScenario } from './recipes-scenario.js';
import { readOnlyScenario, reconfigScenario, zkScenario } from './zk-scenario.js';

export const SCENARIOS: Readonly<Record<ScenarioName, Scenario>> = {
  zk: zkScenario,
  reconfig: reconfigScenario,
  readonly: readOnlyScenario,
  qjm: qjmScenario,
  ha: haScenario,
  data: dataScenario,
  recipes: recipesScenario,
};
