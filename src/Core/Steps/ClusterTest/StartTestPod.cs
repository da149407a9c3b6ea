using System.IO.Compression;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Steps;

/// <summary>Starts a node's <see cref="TestPod"/>.</summary>
internal sealed class StartTestPod : IStep
{
    // See build/tools.
    private const int BusyboxLength = 4 * 1024 * 1024;

    private static readonly ReadCommand<string> Machine = new("machine", line => line);
    private static readonly ChangeCommand Start = new("start");

    public string Key => "test-pod";

    public Message Title => TrialMessages.StartTitle;

    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target)
    {
        var lifetime = 600 + (2 * input.Spec.Members.Count);
        var script = TrialPod.Script("start-test-pod", input.Spec, ("PORT", TestPod.Port), ("SECONDS", lifetime));
        return
        [
            Machine.Plan(TrialMessages.ReadMachine, "uname -m"),
            Start.Plan(TrialMessages.Start(lifetime / 60), script, minutes: 5, input: TrialMessages.StartInput),
        ];
    }

    public async Task RunAsync(StepContext context)
    {
        if (context.Spec.IsSimulator)
        {
            context.Remark(TrialMessages.Simulator);
            return;
        }

        try
        {
            var tools = BundledPrograms.Tools.For(await context.ReadAsync(Machine));
            await context.ChangeAsync(Start, input: tools is null ? default : Busybox(tools));
        }
        catch (CommandFailedException e) when (TrialPod.IsResult(e))
        {
            var result = TrialPod.ResultOf(e, context.Target);
            context.Remark(result.NotTested ?? throw new TestFailedException(context.Target.HostName, result.Failure!));
        }
    }

    private static byte[] Busybox(byte[] tools)
    {
        var program = new byte[BusyboxLength];
        using var unpacked = new GZipStream(new MemoryStream(tools), CompressionMode.Decompress);
        unpacked.ReadExactly(program);
        using var packed = new MemoryStream();
        using (var packing = new GZipStream(packed, CompressionLevel.Fastest))
        {
            packing.Write(program);
        }

        return packed.ToArray();
    }
}
