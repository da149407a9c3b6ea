using ClusterPanel.Core.ClusterFiles;

namespace ClusterPanel.Web.Api.Contracts;

/// <summary>A cluster file to compare or apply.</summary>
/// <param name="File">Its text.</param>
/// <param name="Continues">Instead of a file: the ID of an apply that awaits another approval. Its fields are the defaults.</param>
/// <param name="Secrets">The contents of the secrets that it names, in Base64, by their whole name, such as env:PASSWORD.</param>
/// <param name="Prune">True to remove the nodes that the file does not have.</param>
/// <param name="PoweredOff">Those of them that are powered off.</param>
/// <param name="DrainMinutes">The timeout of each drain. Default: 5.</param>
/// <param name="WorkersAtOnce">How many workers are upgraded at once. Default: 1.</param>
/// <param name="Accept">Names of the risks that you accept, also in the dry run.</param>
/// <param name="AcceptedWarnings">warningCodes from the dry run. A change with another such warning does not start.</param>
/// <param name="ClusterId">clusterId from the dry run. Required to start.</param>
/// <param name="PlanHash">hash from the dry run. Required to start.</param>
/// <param name="UpdateParts">True if an upgrade also updates containerd, runc, the CNI plugins and the add-ons.</param>
/// <param name="AllowDowngrade">True if the package's parts then also replace newer ones.</param>
internal sealed record ApplyBody(
    string? File = null,
    Guid? Continues = null,
    IReadOnlyDictionary<string, byte[]>? Secrets = null,
    bool? Prune = null,
    IReadOnlyList<string>? PoweredOff = null,
    int? DrainMinutes = null,
    int? WorkersAtOnce = null,
    IReadOnlyList<string>? Accept = null,
    IReadOnlyList<string>? AcceptedWarnings = null,
    Guid? ClusterId = null,
    string? PlanHash = null,
    bool? UpdateParts = null,
    bool? AllowDowngrade = null
);

/// <summary>A cluster file whose hosts are to be added.</summary>
/// <param name="File">Its text.</param>
/// <param name="CredentialId">The credential of all new hosts. Default: those that the file names.</param>
internal sealed record FileHostsBody(string? File, Guid? CredentialId);

/// <summary>How a cluster differs from a file.</summary>
/// <param name="Cluster">Name of the cluster.</param>
/// <param name="Exists">False if the file creates it.</param>
/// <param name="Changes">In the order in which they run. Empty if there is no difference.</param>
/// <param name="Joining">The hosts that become nodes.</param>
/// <param name="Builds">The bodies for POST /packages/builds that the changes need first.</param>
/// <param name="Notes">What differs, but stays.</param>
internal sealed record DiffAnswer(
    string Cluster,
    bool Exists,
    IReadOnlyList<FileChangeAnswer> Changes,
    IReadOnlyList<JoiningAnswer> Joining,
    IReadOnlyList<BuildBody> Builds,
    IReadOnlyList<string> Notes
)
{
    public static DiffAnswer Of(FileComparison found) =>
        new(
            found.File.Name,
            found.Cluster is not null,
            [.. found.Changes.Select(c => new FileChangeAnswer(c.Title.English, c.Difference, null))],
            [.. found.Joining.Select(h => new JoiningAnswer(h.Name, h.Host?.Id, h.Credential, h.Wanted.User))],
            [.. found.Builds.Select(b => new BuildBody(b.Version, b.Architecture, b.BasedOn, b.PodNetwork, AddOns: b.AddOns))],
            [.. found.Notes.Select(n => n.English)]
        );
}

/// <summary>One change that a file asks for.</summary>
/// <param name="Title">What it does.</param>
/// <param name="Difference">Lines that begin with +, - or a blank.</param>
/// <param name="Deployment">Its deployment, once that has started.</param>
internal sealed record FileChangeAnswer(string Title, string Difference, DeploymentAnswer? Deployment);

/// <summary>A host that a file adds to its cluster.</summary>
/// <param name="Name">Its name.</param>
/// <param name="HostId">Null until POST /applies/hosts has added it to the panel.</param>
/// <param name="Credential">Name of the credential that the file gives it.</param>
/// <param name="User">The SSH user that the file gives it.</param>
internal sealed record JoiningAnswer(string Name, Guid? HostId, string? Credential, string? User);

/// <summary>What you approve by applying a file.</summary>
/// <param name="Hash">Covers the changes and the plan. Send it as planHash.</param>
/// <param name="ClusterId">ID of the cluster.</param>
/// <param name="Changes">In the order in which they run. Empty if there is no difference.</param>
/// <param name="Plan">The plan of the first change. The others are planned in their turn.</param>
/// <param name="Warnings">Warnings of preflight and of all changes.</param>
/// <param name="WarningCodes">Send them as acceptedWarnings.</param>
/// <param name="Risks">What stops a change until you send its name in accept.</param>
/// <param name="WhatIf">For each change with a drain: what the absence of the nodes costs. The hash does not cover it.</param>
internal sealed record ApplyPreviewAnswer(
    string Hash,
    Guid ClusterId,
    IReadOnlyList<FileChangeAnswer> Changes,
    PlanAnswer? Plan,
    IReadOnlyList<string> Warnings,
    IReadOnlyList<string> WarningCodes,
    IReadOnlyList<RiskAnswer> Risks,
    IReadOnlyList<WhatIfAnswer> WhatIf
)
{
    public static ApplyPreviewAnswer Of(ApplyPreview preview) =>
        new(
            preview.Hash,
            preview.Comparison.ClusterId,
            DiffAnswer.Of(preview.Comparison).Changes,
            preview.First is { } first ? PlanAnswer.Of(first, preview.Comparison.ClusterId) : null,
            [.. preview.Warnings.Select(w => w.English)],
            [.. preview.HostWarnings.Select(w => w.Code)],
            [.. preview.Risks.Select(r => new RiskAnswer(r.Name, r.What.English))],
            [.. preview.WhatIf.Select(w => w.ToContract())]
        );
}

/// <summary>The approved changes of a file, which the panel runs one after the other.</summary>
/// <param name="Id">Its ID.</param>
/// <param name="ClusterId">ID of the cluster.</param>
/// <param name="Cluster">Name of the cluster.</param>
/// <param name="Status">Only Running continues by itself. Stopped does after its deployment is resumed.</param>
/// <param name="Reason">Why it does not continue.</param>
/// <param name="CreatedBy">Who has approved it.</param>
/// <param name="CreatedAt">When.</param>
/// <param name="Done">How many changes are complete.</param>
/// <param name="Changes">All changes, in order.</param>
internal sealed record ApplyAnswer(
    Guid Id,
    Guid ClusterId,
    string Cluster,
    ApplyStatus Status,
    string? Reason,
    string CreatedBy,
    DateTimeOffset CreatedAt,
    int Done,
    IReadOnlyList<FileChangeAnswer> Changes
)
{
    public static ApplyAnswer Of(Apply apply, IReadOnlyList<Core.Engine.Deployment?> deployments) =>
        new(
            apply.Id,
            apply.ClusterId,
            apply.ClusterName,
            apply.Status.ToContract(),
            apply.Reason?.English,
            apply.By.Name,
            apply.CreatedAt,
            apply.Done,
            [.. apply.Changes.Zip(deployments, (c, d) => new FileChangeAnswer(c.Title.English, c.Difference, d?.ToContract()))]
        );
}

/// <summary>The state of an apply.</summary>
internal enum ApplyStatus
{
    Running,
    AwaitingApproval,
    Stopped,
    Succeeded,
    Canceled,
}
