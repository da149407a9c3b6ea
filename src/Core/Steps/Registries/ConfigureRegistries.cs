using System.Text;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Runtime;

namespace ClusterPanel.Core.Steps;

/// <summary>Gives a node's runtime the mirrors, CAs and logins of the settings, and removes those that they no longer have.</summary>
internal sealed class ConfigureRegistries : IStep
{
    private static readonly CheckCommand State = new("registries");
    private static readonly BackgroundCommand Write = new("write-registries");

    public string Key => "registries";

    public Message Title => RegistryMessages.ConfigureTitle;

    public StepPhase? PhaseIn(DeploymentKind kind) => kind == DeploymentKind.ChangeSettings ? StepPhase.ConfigureNodes : null;

    public bool Restarts => true;

    public static bool IsNeeded(ClusterSpec spec) => spec.Registries?.Count > 0;

    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target)
    {
        return
        [
            State.Plan(RegistryMessages.Compare, StateScript(input.Spec), input: RegistryMessages.LoginsInput),
            Write.Plan(
                RegistryMessages.Write,
                ShellScript.Text("write-registries", Functions(input.Spec)),
                minutes: 6,
                input: RegistryMessages.LoginsInput
            ),
        ];
    }

    public async Task RunAsync(StepContext context)
    {
        var logins = await LoginsAsync(context.Spec, context.OpenAsync);
        if (await context.ReadAsync(State, input: logins) is not { } found)
        {
            await context.SayAsync(HostStepMessages.AlreadyUpToDate);
            return;
        }

        if (RegistryConflict.Parse(found) is { } conflict)
        {
            throw context.Failure(Title, conflict.Text, FailureKind.Configuration);
        }

        await context.RunInBackgroundAsync(Write, logins);
        if (await context.ReadAsync(State, input: logins) is { } state)
        {
            throw context.Failure(HostStepMessages.ChangeHadNoEffect, state);
        }
    }

    /// <summary>Prints "right", "differs" or a <see cref="RegistryConflict"/>. Its input is <see cref="LoginsAsync"/>.</summary>
    public static string StateScript(ClusterSpec spec) => ShellScript.Text("registries-state", Functions(spec));

    public static async Task<byte[]> LoginsAsync(ClusterSpec spec, Func<ClusterSecret, Task<byte[]>> open)
    {
        var lines = new StringBuilder();
        // Sorted, so that another order restarts nothing.
        foreach (var registry in (spec.Registries ?? []).Where(r => r.Password is not null).OrderBy(r => r.Host, StringComparer.Ordinal))
        {
            var password = await open(registry.Password!);
            var login = Convert.ToBase64String([.. Encoding.UTF8.GetBytes(registry.User + ":"), .. password]);
            lines.Append(ContainerRuntimes.Of(spec).Registries.Server(registry)).Append(' ').Append(login).Append('\n');
        }

        return Encoding.UTF8.GetBytes(lines.ToString());
    }

    private static (string, object) Functions(ClusterSpec spec) =>
        ("FUNCTIONS", ContainerRuntimes.Of(spec).Registries.Functions(spec.Registries ?? []));
}
