using ClusterPanel.Core.Checks;

namespace ClusterPanel.Core.Preflight;

/// <summary>
/// Checks that the running kernel can load the modules that every node needs. After an update of the kernel's package, the host has only
/// those of the new kernel until it reboots.
/// </summary>
internal sealed class ModulesCheck : IPreflightCheck
{
    public Message Why => ReasonMessages.Modules;

    public Message Title => PreflightMessages.ModulesCheckTitle;

    public CheckResult Judge(PreflightSubject subject)
    {
        var missing = subject.Facts.MissingModules;
        return missing.Count == 0
            ? new(Verdict.Ok, "available")
            : new(Verdict.Failed, string.Join(", ", missing), PreflightMessages.ModulesMissing(missing, subject.Facts.Kernel));
    }
}
