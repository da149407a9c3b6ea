using System.Text.RegularExpressions;
using ClusterPanel.Web.Api.Contracts;

namespace ClusterPanel.Web.Commands;

/// <summary>Takes a file from its difference to its last deployment. <c>init</c>, <c>join</c> and <c>upgrade</c> write one.</summary>
internal sealed partial class ApplyFlow(Session session, HostAccess hosts)
{
    private static readonly Dictionary<string, string> FlagOfField = new()
    {
        ["name"] = "--cluster",
        ["masters"] = "--master",
        ["workers"] = "--node",
        ["version"] = "--version",
        ["package"] = "--pkg-url",
        ["podSubnet"] = "--podcidr",
        ["serviceSubnet"] = "--svccidr",
        ["virtualIp"] = "--vip",
        ["apiServerName"] = "--apiserver",
        ["extraSans"] = "--cert-sans",
        ["floatingIp"] = "--floating-ip",
        ["gatewayIp"] = "--gateway-ip",
        ["loadBalancerIps"] = "--load-balancer-ips",
        ["addOns"] = "--add-on",
        ["withoutAddOns"] = "--without-add-on",
        ["images"] = "--images",
        ["cniManifest"] = "--network",
        ["podInterface"] = "--interface",
        ["dataDirectory"] = "--data-dir",
        ["podMtu"] = "--mtu",
        ["kubeProxyMode"] = "--kube-proxy-mode",
        ["allowCgroupV1"] = "--allow-cgroup-v1",
        ["workloadsOnMasters"] = "--workloads-on-masters",
        ["hardening"] = "--hardening",
        ["kubeadmConfiguration"] = "--kubeadm-config",
    };

    private readonly PanelClient _api = session.Api;

    /// <summary>The pod network of a package that has to be built, or null for the default.</summary>
    public string? PodNetwork { get; init; }

    /// <summary>True if an upgrade also updates the runtime and the add-ons without <see cref="Flags.UpdateParts"/>.</summary>
    public bool UpdatesParts { get; init; }

    public static void Print(IReadOnlyList<FileChangeAnswer> changes)
    {
        foreach (var (index, change) in changes.Index())
        {
            Terminal.Print(changes.Count > 1 ? $"{index + 1}. {change.Title}" : change.Title, "bold");
            Terminal.PrintDifference(change.Difference);
        }
    }

    /// <summary>Applies the fields that flags have given. Errors name the flags, because the user has seen no file.</summary>
    public async Task RunAsync(string cluster, object spec)
    {
        try
        {
            await RunAsync(new ApplyBody(Core.ClusterFiles.ClusterFile.Write(cluster, spec)), showsNotes: false);
        }
        catch (CommandException e) when (e.Fields.Count > 0)
        {
            throw new CommandException(
                Place().Replace(e.Message, m => FlagOfField.GetValueOrDefault(m.Groups[1].Value, m.Groups[1].Value))
            );
        }
    }

    public async Task RunAsync(ApplyBody body, bool showsNotes)
    {
        hosts.Login.WarnOfVisibleSecrets(session.Line);
        body = body with
        {
            Accept = session.Accepted,
            DrainMinutes = session.Line.GetValue(session.Flags.DrainMinutes),
            WorkersAtOnce = session.Line.GetValue(session.Flags.WorkersAtOnce),
            UpdateParts = UpdatesParts || session.Line.GetValue(session.Flags.UpdateParts) ? true : null,
            AllowDowngrade = session.Line.GetValue(session.Flags.AllowDowngrade) ? true : null,
        };
        var diff = await SupplyAsync(body);
        diff.Notes.Where(_ => showsNotes).ToList().ForEach(note => Terminal.Say($"Note: {note}"));
        if (diff.Changes.Count == 0)
        {
            Terminal.Print($"Cluster {diff.Cluster} is already up to date.");
            return;
        }

        ApplyPreviewAnswer preview;
        do
        {
            Terminal.Say(diff.Joining.Count > 0 ? "Running preflight checks, and planning…" : "Checking the cluster, and planning…");
            preview = await _api.PostAsync<ApplyPreviewAnswer>("/applies?dryRun=true", body);
        } while (session.AcceptMore(preview.Risks));

        Print(preview.Changes);
        var plan = preview.Changes.Any(c => c.Difference == preview.Plan?.Difference)
            ? preview.Plan! with
            {
                Difference = "",
            }
            : preview.Plan;
        if (session.Approves(plan, preview.Warnings, whatIf: preview.WhatIf))
        {
            var approved = body with { ClusterId = preview.ClusterId, PlanHash = preview.Hash, AcceptedWarnings = preview.WarningCodes };
            await FollowAsync(await StartAsync(approved));
            if (!diff.Exists && !session.Detaches)
            {
                Terminal.Say($"To use it: clusterpanel kubeconfig --cluster {diff.Cluster} -o {diff.Cluster}.kubeconfig");
                await BackupAdvice.SayAsync(_api, preview.ClusterId);
            }
        }
    }

    public async Task FollowAsync(ApplyAnswer apply)
    {
        _api.Temporary?.WorkFor(apply.ClusterId, apply.Cluster);
        Terminal.Say(
            _api.Temporary is null
                ? $"The panel continues without this terminal: {_api.Url}/applies/{apply.Id}"
                : "Started. Ctrl+C pauses it."
        );
        var shown = apply.Done;
        while (!session.Detaches)
        {
            var before = apply.Reason;
            apply = await _api.WatchAsync<ApplyAnswer>($"/applies/{apply.Id}");
            if (apply.Changes.ElementAtOrDefault(shown) is { } change && (change.Deployment is not null || shown < apply.Done))
            {
                Terminal.Print($"{++shown}/{apply.Changes.Count} {change.Title}", "bold");
                await (change.Deployment is { } deployment ? session.View.FollowAsync(deployment.Id) : Task.CompletedTask);
                continue;
            }

            switch (apply.Status)
            {
                case ApplyStatus.Succeeded:
                    await session.BackUpIfDueAsync(apply.ClusterId, apply.Cluster);
                    return;
                case ApplyStatus.Canceled:
                    throw new CommandException($"{apply.Reason}", CommandException.Failed);
                case ApplyStatus.AwaitingApproval:
                    throw new CommandException(
                        $"{apply.Reason}\nTo review it: clusterpanel resume --cluster {apply.Cluster}",
                        CommandException.AwaitsApproval
                    );
                case ApplyStatus.Running when apply.Reason is { } reason && reason != before:
                    Terminal.Say($"Waiting: {reason}");
                    break;
                default:
                    await _api.PauseAsync();
                    break;
            }
        }
    }

    // The panel checks the hosts again, and can find another warning.
    private async Task<ApplyAnswer> StartAsync(ApplyBody approved)
    {
        try
        {
            return await Terminal.WaitAsync(Session.ChecksAgain, _api.PostAsync<ApplyAnswer>("/applies", approved));
        }
        catch (CommandException e) when (e.Risks.Count > 0)
        {
            session.Approves(null, e.Risks.Select(r => r.What));
            return await StartAsync(approved with { AcceptedWarnings = [.. approved.AcceptedWarnings!, .. e.Risks.Select(r => r.Name)] });
        }
    }

    // Hosts come first, because packages must have their architecture.
    private async Task<DiffAnswer> SupplyAsync(ApplyBody body)
    {
        var diff = await Terminal.WaitAsync("Comparing the request with the cluster…", _api.PostAsync<DiffAnswer>("/applies/diff", body));
        if (diff.Joining.Count > 0 && body.File is { } file)
        {
            await hosts.PrepareAsync(session, file, diff);
            diff = await _api.PostAsync<DiffAnswer>("/applies/diff", body);
        }

        foreach (var order in diff.Builds)
        {
            await new PackageSupply(_api).BuildAsync(order with { PodNetwork = order.PodNetwork ?? PodNetwork });
        }

        return diff;
    }

    [GeneratedRegex(@"^Line \d+, \w+\.(\w+)[^:]*", RegexOptions.Multiline | RegexOptions.CultureInvariant)]
    private static partial Regex Place();
}
