using ClusterPanel.Core.Checks;

namespace ClusterPanel.Core.Preflight;

/// <summary>
/// Checks that the running kernel can load the modules that every node needs. After an update of the kernel's package, the host has only
/// those of the new kernel until it reboots.
/// </summary>
internal sealed record ModulesCheck() : PreflightCheck("kernel-modules")
{
    public override Finding Judge(PreflightSubject subject)
    {
        var missing = subject.Facts.MissingModules;
        return missing.Count == 0
            ? Found(PreflightMessages.Available)
            : Found(string.Join(", ", missing)).Fails(PreflightMessages.ModulesMissing(missing, subject.Facts.Kernel));
    }
}
