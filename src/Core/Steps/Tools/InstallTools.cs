using System.Security.Cryptography;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Steps;

/// <summary>Gives a node the <see cref="HostTools"/> that it lacks. New hosts get them in <see cref="ClaimHost"/>.</summary>
internal sealed class InstallTools : IStep
{
    private static readonly CheckCommand HasItsOwn = new("tools");
    private static readonly ChangeCommand Install = new("install-tools");

    public static PlannedCommand[] Planned { get; } =
    [
        HasItsOwn.Plan(ToolMessages.Check(HostTools.All), Script("tools-state")),
        Install.Plan(ToolMessages.Install, Script("install-tools"), minutes: 15, input: ToolMessages.Input),
    ];

    public string Key => "install-tools";

    public Message Title => ToolMessages.Title;

    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target) => Planned;

    public Task RunAsync(StepContext context) => EnsureAsync(context);

    public static async Task EnsureAsync(StepContext context)
    {
        var state = BundledPrograms.Tools.IsInPanel ? await context.WhyNotAsync(HasItsOwn) : null;
        if (state?.Split(' ')[0] is not { } machine || BundledPrograms.Tools.For(machine) is not { } tools)
        {
            return;
        }

        var installed = $"{machine} {Convert.ToHexStringLower(SHA256.HashData(tools))}";
        if (state == installed)
        {
            return;
        }

        await context.ChangeAsync(Install, input: tools);
        if (await context.WhyNotAsync(HasItsOwn) is { } after && after != installed)
        {
            throw context.Failure(HostStepMessages.ChangeHadNoEffect, after);
        }
    }

    private static string Script(string name) => ShellScript.Text(name, ("TOOLS", string.Join(' ', HostTools.All)));
}
