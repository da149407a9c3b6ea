using System.CommandLine;
using System.Text.Json;
using ClusterPanel.Core.Changes;
using ClusterPanel.Web.Api.Contracts;

namespace ClusterPanel.Web.Commands;

/// <summary>A run of a command, and what all changes have in common: they show a plan, take the user's consent, and follow it.</summary>
internal sealed record Session(PanelClient Api, ParseResult Line, Flags Flags)
{
    public const string ChecksAgain = "Checking that the plan still fits the cluster…";

    // A failing cluster can answer differently each time that it is read.
    private const int MostPlans = 3;

    public bool Yes { get; init; } = Line.GetValue(Flags.Yes) || Line.GetValue(Flags.Force);

    public List<string> Accepted { get; } = [.. Line.GetValue(Flags.Accept) ?? []];

    public bool Detaches => Line.GetValue(Flags.Detach);

    public DeploymentView View => new(Api, Line.GetValue(Flags.Verbosity) > 0);

    public Task<ClusterAnswer> ClusterAsync() => Api.ClusterAsync(Line.GetValue(Flags.Cluster));

    /// <summary>Runs one change of a cluster.</summary>
    /// <param name="body">Its request, without the plan's hash.</param>
    /// <param name="name">What the user must type, or null.</param>
    public async Task ChangeAsync(string path, object body, string? name = null)
    {
        DeploymentAnswer? deployment = null;
        for (var round = 1; deployment is null; round++)
        {
            var plan = await PlanAsync(path, body);
            if (!Approves(plan, plan.Warnings, name, plan.WhatIf is { } report ? [report] : []))
            {
                return;
            }

            var approved = JsonSerializer.SerializeToNode(body, PanelClient.Json)!;
            approved["planHash"] = plan.Hash;
            try
            {
                deployment = await Terminal.WaitAsync(ChecksAgain, Api.PostAsync<DeploymentAnswer>(path, approved));
            }
            catch (CommandException e) when (e.Code == ClusterChangeService.PlanOutdatedCode && round < MostPlans)
            {
                Terminal.Say("The cluster or a host has changed in the meantime, so here is a new plan.");
            }
        }

        await FollowAsync(deployment);
    }

    public async Task FollowAsync(DeploymentAnswer deployment)
    {
        Api.Temporary?.WorkFor(deployment.ClusterId, deployment.Cluster);
        Terminal.Say(Api.Temporary is null ? $"Started: {Api.Url}/deployments/{deployment.Id}" : "Started. Ctrl+C pauses it.");
        if (!Detaches)
        {
            await View.FollowAsync(deployment.Id);
            await BackUpIfDueAsync(deployment.ClusterId, deployment.Cluster);
        }
    }

    /// <summary>A running panel follows the schedule by itself.</summary>
    public Task BackUpIfDueAsync(Guid clusterId, string name) =>
        Api.Temporary?.BackUpIfDueAsync(clusterId, name, View, Api.Stop) ?? Task.CompletedTask;

    /// <summary>Asks for each risk, which --yes does not cover. True if the plan must be requested again.</summary>
    public bool AcceptMore(IEnumerable<RiskAnswer> risks)
    {
        var open = risks.ExceptBy(Accepted, r => r.Name).ToList();
        if (open.Count > 0)
        {
            open.ForEach(r => Terminal.Print($"Risk: {r.What}", "red"));
            Terminal.Confirm("Accept these risks?", string.Join(' ', open.Select(r => $"--accept '{r.Name}'")));
            Accepted.AddRange(open.Select(r => r.Name));
        }

        return open.Count > 0;
    }

    /// <summary>Shows a plan, and takes the consent. False in a dry run.</summary>
    public bool Approves(PlanAnswer? plan, IEnumerable<string> warnings, string? name = null, IEnumerable<WhatIfAnswer>? whatIf = null)
    {
        var isDry = Line.GetValue(Flags.DryRun);
        if (plan is not null)
        {
            Print(plan, isDry);
        }

        foreach (var report in whatIf ?? [])
        {
            WhatIfCommand.Print(report);
        }

        foreach (var warning in warnings)
        {
            Terminal.Print($"Warning: {warning}", "yellow");
        }

        if (!isDry && !Yes)
        {
            Terminal.Confirm("Start?", "--yes", name);
        }

        return !isDry;
    }

    private async Task<PlanAnswer> PlanAsync(string path, object body)
    {
        PlanAnswer? plan = null;
        while (plan is null || AcceptMore(plan.Risks))
        {
            try
            {
                plan = await Terminal.WaitAsync(
                    "Checking the cluster, and planning…",
                    Api.PostAsync<PlanAnswer>($"{path}?dryRun=true", body)
                );
            }
            catch (CommandException e) when (e.Risks.Any(r => !Accepted.Contains(r.Name)))
            {
                plan = null;
                AcceptMore(e.Risks);
            }
        }

        return plan;
    }

    private static void Print(PlanAnswer plan, bool withCommands)
    {
        Terminal.Print($"Plan: {plan.Title}", "bold");
        Terminal.PrintDifference(plan.Difference);
        foreach (var (index, stage) in plan.Stages.Index())
        {
            var hosts = stage.Hosts.Count > 3 ? $"{stage.Hosts.Count} hosts" : string.Join(", ", stage.Hosts.Select(h => h.Host));
            Terminal.Print($"  {index + 1:00}. {stage.Title} ({hosts})");
            foreach (var (host, command) in stage.Hosts.Where(_ => withCommands).SelectMany(h => h.Commands, (h, c) => (h.Host, c)))
            {
                var comment = Terminal.Plain($"      # {host}: {command.Sentence}");
                Terminal.PrintVerbatim($"{comment}\n{command.Script}".TrimEnd().ReplaceLineEndings("\n      "));
            }
        }

        plan.Restarts.ToList().ForEach(restart => Terminal.Print($"Restart: {restart}"));
    }
}
