using ClusterPanel.Core.Hosts;
using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Metadata.Builders;

namespace ClusterPanel.Infrastructure.Persistence.Configurations;

internal sealed class HostConfiguration : IEntityTypeConfiguration<Host>
{
    public void Configure(EntityTypeBuilder<Host> builder)
    {
        builder.Property(h => h.Id).ValueGeneratedNever();
        builder.HasIndex(h => h.Name).IsUnique();
        builder.HasIndex(h => new { h.Address, h.Port }).IsUnique();
        builder.Property(h => h.LastError).HasConversion<MessageColumn>();
        builder.Property(h => h.Version).IsConcurrencyToken();
        builder.HasOne<Host>().WithMany().HasForeignKey(h => h.BastionId).OnDelete(DeleteBehavior.Restrict);
        builder.HasOne<Credential>().WithMany().HasForeignKey(h => h.CredentialId).OnDelete(DeleteBehavior.Restrict);
    }
}
