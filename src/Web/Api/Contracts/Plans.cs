namespace ClusterPanel.Web.Api.Contracts;

/// <summary>The plan of a change. Send its hash back to start the change.</summary>
/// <param name="Hash">Hash of the plan. It changes when the cluster or its hosts have changed.</param>
/// <param name="ClusterId">ID of the cluster. To create it, send this ID back with the hash.</param>
/// <param name="Title">Title.</param>
/// <param name="Warnings">Warnings to read before you start it.</param>
/// <param name="Risks">Data that the plan loses, and what would stop its drains. Fix each, or send its name in accept.</param>
/// <param name="KubeadmDiff">
/// Generated kubeadm configuration, with + before the lines of your own. Empty if there is none.
/// </param>
/// <param name="Difference">How the cluster's settings change, with + and - before lines that differ. Empty if they stay.</param>
/// <param name="Restarts">What a change of settings restarts, in order.</param>
/// <param name="Stages">Stages in order.</param>
/// <param name="WhatIf">In a dry run with a drain: what the absence of the nodes costs. The hash does not cover it.</param>
internal sealed record PlanAnswer(
    string Hash,
    Guid ClusterId,
    string Title,
    IReadOnlyList<string> Warnings,
    IReadOnlyList<RiskAnswer> Risks,
    string KubeadmDiff,
    string Difference,
    IReadOnlyList<string> Restarts,
    IReadOnlyList<PlanAnswer.StageAnswer> Stages,
    WhatIfAnswer? WhatIf
)
{
    public static PlanAnswer Of(Core.Engine.PlanPreview preview, Guid clusterId) =>
        new(
            preview.Hash,
            clusterId,
            preview.Plan.Title.English,
            [.. preview.Warnings.Select(m => m.English), .. preview.ClaimedAddresses.Select(m => m.English)],
            [.. preview.Risks.Select(r => new RiskAnswer(r.Name, r.What.English))],
            preview.KubeadmDiff,
            preview.Plan.Difference ?? "",
            [.. (preview.Plan.Restarts ?? []).Select(m => m.English)],
            [
                .. preview.Plan.Stages.Select(s => new StageAnswer(
                    s.Key,
                    s.Title.English,
                    s.Width,
                    [
                        .. s.Hosts.Select(h => new PlanHostAnswer(
                            h.Member.HostName,
                            h.Member.Address,
                            [
                                .. h.Commands.Select(c => new CommandAnswer(
                                    c.Kind.ToContract(),
                                    c.Sentence.English,
                                    c.Script,
                                    c.OnControlPlane
                                )),
                            ]
                        )),
                    ]
                )),
            ],
            preview.WhatIf?.ToContract()
        );

    /// <summary>A stage.</summary>
    /// <param name="Key">Key of the stage, as used in the log.</param>
    /// <param name="Title">Title.</param>
    /// <param name="Width">Number of hosts that run in parallel.</param>
    /// <param name="Hosts">Hosts that the stage runs on.</param>
    internal sealed record StageAnswer(string Key, string Title, int Width, IReadOnlyList<PlanHostAnswer> Hosts);

    /// <summary>What a stage does on one host.</summary>
    /// <param name="Host">Name of the host in the inventory.</param>
    /// <param name="Address">IP address that the other nodes use.</param>
    /// <param name="Commands">Commands that may run for this host.</param>
    internal sealed record PlanHostAnswer(string Host, string Address, IReadOnlyList<CommandAnswer> Commands);

    /// <summary>A command.</summary>
    /// <param name="Kind">Look, Change, Detached or Upload.</param>
    /// <param name="Sentence">What the command does.</param>
    /// <param name="Script">Text of the script.</param>
    /// <param name="OnControlPlane">True if it runs on a healthy master instead of the host itself.</param>
    internal sealed record CommandAnswer(CommandKind Kind, string Sentence, string Script, bool OnControlPlane);
}

/// <summary>What a command does on a host.</summary>
internal enum CommandKind
{
    Look,
    Change,
    Detached,
    Upload,
}
