namespace ClusterPanel.Core.Plans;

/// <summary>The stages of a turn to which some plans give other keys. Stored plans and crash points name those keys.</summary>
internal sealed record TurnStages(StageBuilder Entry, StageBuilder GatewayMove, StageBuilder Verification);
